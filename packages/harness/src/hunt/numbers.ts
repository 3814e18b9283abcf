// Students and assignments name a hunt by its number, so a number stays with its mistake when the lab gets further mutants.

import type { FailureTable } from '../diagnosis/failure-table.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { codeNames } from './code-name.ts';

/**
 * Mutant → the number of its hunt. New hunts get the next numbers, in the order of the tests. The number of a deleted hunt stays
 * taken.
 */
export function numberHunts(
  { mutants, huntNames, huntNumbers = {} }: FailureTable,
  tests: readonly LabTest[],
): ReadonlyMap<string, number> {
  const numbers = new Map(Object.entries(huntNumbers));
  const named = [...codeNames(Object.keys(mutants), huntNames)].sort(([, one], [, other]) =>
    one < other ? -1 : 1,
  );
  let last = Math.max(0, ...numbers.values());
  for (const { id } of tests) {
    for (const [mutant] of named) {
      if (mutants[mutant]?.quarry?.test === id && !numbers.has(mutant)) numbers.set(mutant, ++last);
    }
  }
  return numbers;
}
