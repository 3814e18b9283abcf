// The tests of part E2 that have explainers.

import { partE2 } from '../../part-e2.ts';
import { firstMisstep } from '../explained.ts';
import { removedLeader } from '../heartbeat-causes.ts';
import { unaskedMember } from '../late-causes.ts';
import { answerWithoutOutput } from '../membership-steps.ts';
import { unelectedLeaver } from '../removal-steps.ts';
import { snapshotLoop } from '../snapshot-loops.ts';
import { stuckAddition } from '../stuck-addition.ts';
import { withCauses } from './with-causes.ts';

export const explainedE2 = withCauses(
  partE2,
  { of: 'example', causes: [firstMisstep] },
  { of: ['E2.1'], stops: [answerWithoutOutput] },
  { of: ['E2.4'], causes: [stuckAddition] },
  { of: ['E2.6'], causes: [unaskedMember] },
  { of: ['E2.9'], causes: [snapshotLoop] },
  { of: ['E2.12'], causes: [removedLeader, unelectedLeaver] },
);
