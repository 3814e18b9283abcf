// The tests of part F, with the explanations of their failures.

import { explained, explainedStops, explainedTest, type LabTest } from '@netsplit/harness';
import {
  aliveUnasked,
  overflowAtAlive,
  twoLeaders,
  wrongLearn,
} from '../causes/detector-missteps.ts';
import { lateCrash } from './late-crash.ts';
import { noLeader } from '../causes/no-leader.ts';
import { partF } from '../part-f.ts';
import { patientLimits } from './patient-limits.ts';
import { lostGame, whyUndecided } from '../causes/patient-stalls.ts';
import { endlessPatience, passedOver, rareHeartbeats } from '../causes/patient-timers.ts';
import { restartedLeader } from './restarted-leader.ts';
import { secondTurns } from './second-turns.ts';
import { suspicions } from './suspicions.ts';

const examples = explained(
  [...partF, lateCrash, ...suspicions, ...patientLimits, ...secondTurns, restartedLeader],
  lostGame,
  wrongLearn,
  aliveUnasked,
  twoLeaders,
  rareHeartbeats,
  passedOver,
  endlessPatience,
  whyUndecided,
  noLeader,
);

export const explainedF: readonly LabTest[] = explainedStops(examples, overflowAtAlive).map(
  (test) =>
    test.kind === 'property' ? explainedTest(test, wrongLearn, passedOver, noLeader) : test,
);
