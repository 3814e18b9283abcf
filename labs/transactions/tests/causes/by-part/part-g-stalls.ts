// All tests of part G in their order. Those in which many mistakes lead to the same stall look closer at it.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { unendedMove } from '../unended-move.ts';
import { withProbes } from '../with-probes.ts';
import { explainedG } from './part-g.ts';

const PROBED: ReadonlySet<string> = new Set(['G3', 'G7', 'G8', 'G9', 'G13']);
const WITH_MOVES: ReadonlySet<string> = new Set(['G6', 'G7', 'G8', 'G9', 'G13']);

export const probedG: readonly LabTest[] = explainedG
  .map((test) => (PROBED.has(test.id) ? withProbes(test) : test))
  .map((test) => (WITH_MOVES.has(test.id) ? explainedTest(test, unendedMove) : test));
