// The tests of part C, with the explanations of their failures.

import { explained, type LabTest } from '@netsplit/harness';
import { oddQuorums } from './odd-quorums.ts';
import { partC } from '../part-c.ts';
import { firstMisstep, tooLow } from '../causes/synod-missteps.ts';
import { fastColumn, namedByAMajority, unevenQuorums } from './uneven-quorums.ts';

export const explainedC: readonly LabTest[] = explained(
  [...partC, unevenQuorums, ...oddQuorums, fastColumn, namedByAMajority],
  firstMisstep,
  tooLow,
);
