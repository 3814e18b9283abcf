import type { Invariant, LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';

/** A search sees only a wrong state. These rules watch the run that it has found, and name the first wrong step in it. */
export function withCauses(rules: readonly Invariant<Transactions>[], search: LabTest): LabTest {
  // A test of any lab gets a subject without a protocol.
  const untyped = rules as unknown as readonly Invariant[];
  return {
    ...search,
    run: (subject, options) =>
      search.run(
        {
          ...subject,
          cluster: (played, place) => subject.cluster({ ...played, invariants: untyped }, place),
        },
        options,
      ),
  };
}
