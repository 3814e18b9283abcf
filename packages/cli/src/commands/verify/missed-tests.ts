import type { FailureTable, Mutant } from '@netsplit/harness';

/** The tests that a mutant's header names, and that do not catch it in the recorded runs. */
export function missedTests(table: FailureTable, { name, caughtBy }: Mutant): readonly string[] {
  const fails = table.mutants[name]?.fails ?? {};
  return caughtBy.filter((id) => fails[id]?.startsWith('test-error') ?? true);
}
