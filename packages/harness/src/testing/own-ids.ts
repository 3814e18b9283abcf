import type { LabTest } from './lab-test.ts';

/** Numbers the tests that share an id, because traces and commands are named after it: `property`, `property-2`. */
export function withOwnIds(tests: readonly LabTest[]): readonly LabTest[] {
  const uses = new Map<string, number>();
  return tests.map((test) => {
    const use = (uses.get(test.id) ?? 0) + 1;
    uses.set(test.id, use);
    return use === 1 ? test : { ...test, id: `${test.id}-${use}` };
  });
}
