// The tests of part F, with the explanations of their failures.

import { explained, explainedTest, type LabTest } from '@netsplit/harness';
import { lateCrash } from './late-crash.ts';
import { noLeader } from '../causes/no-leader.ts';
import { partF } from '../part-f.ts';
import { patientLimits } from './patient-limits.ts';
import { lostGame, whyUndecided } from '../causes/patient-stalls.ts';
import { restartedLeader } from './restarted-leader.ts';
import { secondTurns } from './second-turns.ts';
import { suspicions } from './suspicions.ts';

export const explainedF: readonly LabTest[] = explained(
  [...partF, lateCrash, ...suspicions, ...patientLimits, ...secondTurns, restartedLeader],
  lostGame,
  whyUndecided,
).map((test) => (test.kind === 'property' ? explainedTest(test, noLeader) : test));
