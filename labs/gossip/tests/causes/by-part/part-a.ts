// The tests of part A that look for causes after a failure.

import { partA } from '../../part-a.ts';
import { tablesOfThePaper } from '../../part-a/tables.ts';
import { sleepingSite, tiredBeforeAContact, unlearnedRumour, wrongInterest } from '../rumours.ts';
import { withCauses } from './with-causes.ts';

export const explainedA = withCauses([...partA, ...tablesOfThePaper], {
  A1: [unlearnedRumour],
  A3: [tiredBeforeAContact],
  A4: [wrongInterest, sleepingSite],
  A5: [wrongInterest, sleepingSite],
});
