// The tests of part A, with the explanations of their failures.

import { explained, type LabTest } from '@netsplit/harness';
import { withGuide } from '../causes/guides.ts';
import { sameValue } from '../several-parts/kept-ballots.ts';
import { laterBallots } from './later-ballots.ts';
import { lonelyProposer, persistentProposer } from '../several-parts/long-outages.ts';
import { emptyValue } from '../several-parts/odd-values.ts';
import { clockSetBack, ownBallots } from './own-ballots.ts';
import { busyProposer } from '../several-parts/steady-requests.ts';
import { partA } from '../part-a.ts';
import { firstMisstep, tooLow } from '../causes/synod-missteps.ts';
import { proposerTwice } from '../several-parts/two-restarts.ts';
import { startOfASynod } from '../several-parts/interrupted-starts.ts';
import { answersItsWish, refusalHidesPromise } from '../causes/wrong-fields.ts';
import { waitingRequests } from './waiting-requests.ts';

const causes = [firstMisstep, answersItsWish, refusalHidesPromise, tooLow];

const specialCases = [
  ...ownBallots,
  lonelyProposer,
  sameValue,
  ...laterBallots,
  emptyValue,
  waitingRequests,
  clockSetBack,
];

export const explainedA: readonly LabTest[] = [
  ...explained(partA, ...causes),
  ...explained(specialCases, ...causes.map(withGuide)),
  busyProposer,
  ...explained([proposerTwice, persistentProposer], ...causes.map(withGuide)),
  startOfASynod,
];
