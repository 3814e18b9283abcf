// The tests of part E3 that have explainers.

import { explained } from '@netsplit/harness';
import { partE3 } from '../../part-e3.ts';
import { firstMisstep } from '../explained.ts';

export const explainedE3 = explained(partE3, firstMisstep);
