// Gives tests their explainers. Each part has a module in this folder, so that a change of one part makes the mutants'
// record stale for that part only.

import {
  type Explainer,
  explainedStops,
  explainedTest,
  type LabTest,
  type StopExplainer,
} from '@netsplit/harness';
import type { Raft } from '../../../contract.ts';

interface Row {
  /** A kind of test, or the ids of tests. */
  readonly of: 'example' | 'property' | readonly string[];
  /** The first finding of these goes into the report. */
  readonly causes?: readonly Explainer<Raft>[];
  /** The same for an example that an error or the limit of events has stopped. */
  readonly stops?: readonly StopExplainer<Raft>[];
}

/** After a failure, the rows run in their order. Each sees the report as the earlier rows have left it. */
export function withCauses(tests: readonly LabTest[], ...rows: readonly Row[]): readonly LabTest[] {
  const ids = rows.flatMap(({ of }) => (typeof of === 'string' ? [] : of));
  const unknown = ids.find((id) => !tests.some((test) => test.id === id));
  if (unknown !== undefined) throw new Error(`a row names ${unknown}, which is none of its tests`);
  return tests.map((test) => rows.reduce(withRow, test));
}

function withRow(test: LabTest, { of, causes, stops }: Row): LabTest {
  if (typeof of === 'string' ? of !== test.kind : !of.includes(test.id)) return test;
  const [stopped = test] = stops === undefined ? [] : explainedStops([test], ...stops);
  return causes === undefined ? stopped : explainedTest(stopped, ...causes);
}
