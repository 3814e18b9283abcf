// The tests of part A that look for causes after a failure.

import { partA } from '../../part-a.ts';
import { tablesOfThePaper } from '../../part-a/tables.ts';
import { sleepingSite, tiredBeforeAContact, unlearnedRumour, wrongInterest } from '../rumours.ts';
import {
  firstCounterRunsOver,
  heardWhileCounting,
  lateAfterUseful,
  mixedRumours,
} from '../wrong-counter.ts';
import { withCauses } from './with-causes.ts';

export const explainedA = withCauses([...partA, ...tablesOfThePaper], {
  A1: [unlearnedRumour],
  A3: [tiredBeforeAContact, firstCounterRunsOver, heardWhileCounting, lateAfterUseful],
  A4: [mixedRumours, wrongInterest, sleepingSite],
  A5: [wrongInterest, sleepingSite],
});
