// The tests of part B that look for causes after a failure.

import { partB } from '../../part-b.ts';
import { awakenings } from '../../part-b/awakenings.ts';
import {
  activatedOnArrival,
  missedAwakening,
  noDeletion,
  shortAwakening,
  uncountedCertificate,
  withheldCertificate,
} from '../certificates.ts';
import {
  unansweredChange,
  unshownEntry,
  vanishedItem,
  wantedBack,
  wrongDirection,
} from '../entries.ts';
import { silentSite } from '../silent-site.ts';
import { stoppedTimer } from '../stopped-timer.ts';
import { withCauses } from './with-causes.ts';

const OF_AN_AWAKENING = [
  uncountedCertificate,
  activatedOnArrival,
  shortAwakening,
  missedAwakening,
  withheldCertificate,
  silentSite,
];

export const explainedB = withCauses(
  withCauses(partB, {
    B1: [noDeletion, unansweredChange],
    B2: [wrongDirection],
    B3: [unshownEntry, wantedBack],
    B6: OF_AN_AWAKENING,
    B7: [vanishedItem],
  }),
  { B3: [stoppedTimer] },
);

export const explainedAwakenings = withCauses(awakenings, {
  B12: OF_AN_AWAKENING,
  B13: [uncountedCertificate],
});
