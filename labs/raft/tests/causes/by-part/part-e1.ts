// The tests of part E1 that have explainers.

import { partE1 } from '../../part-e1.ts';
import { firstMisstep } from '../explained.ts';
import { loyalVoter } from '../loyal-voters.ts';
import { withCauses } from './with-causes.ts';

export const explainedE1 = withCauses(
  partE1,
  { of: 'example', causes: [firstMisstep] },
  { of: ['E1.3'], causes: [loyalVoter] },
);
