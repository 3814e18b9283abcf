// The tests of part A, with the explanations of their failures.

import { explained, explainedTest, type LabTest } from '@netsplit/harness';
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
import {
  answersAnotherValue,
  answersItsWish,
  refusalHidesPromise,
} from '../causes/wrong-fields.ts';
import { noRetry, silentAfterChoice } from '../causes/idle-proposer.ts';
import { silentAcceptor } from '../causes/silent-acceptor.ts';
import { waitingRequests } from './waiting-requests.ts';

const causes = [
  silentAfterChoice,
  firstMisstep,
  answersItsWish,
  answersAnotherValue,
  refusalHidesPromise,
  tooLow,
  silentAcceptor,
  noRetry,
];

/** In a random run, a missing message may be the work of a fault. A wrong message never is. */
const misstepBeforeABrokenRule: typeof firstMisstep = (cluster, violation) =>
  violation.kind === 'invariant' ? firstMisstep(cluster, violation) : undefined;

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
  ...explained(partA, ...causes).map((test) =>
    test.kind === 'property'
      ? explainedTest(test, misstepBeforeABrokenRule, answersItsWish, answersAnotherValue)
      : test,
  ),
  ...explained(specialCases, ...causes.map(withGuide)),
  busyProposer,
  ...explained([proposerTwice, persistentProposer], ...causes.map(withGuide)),
  startOfASynod,
];
