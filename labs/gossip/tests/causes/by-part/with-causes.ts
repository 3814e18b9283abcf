import { explained, type Explainer, type LabTest, type Protocol } from '@netsplit/harness';

/**
 * The same tests, with explainers for those that `causes` names by their id. Half-built code fails these examples first, and each
 * explainer relies on the scenes of its tests.
 */
export function withCauses<P extends Protocol>(
  tests: readonly LabTest[],
  causes: Readonly<Record<string, readonly Explainer<P>[]>>,
): readonly LabTest[] {
  return tests.flatMap((test) => {
    const explainers = causes[test.id];
    // The record of the mutants finds the module of a test by its identity, so other tests stay as they are.
    return explainers === undefined ? [test] : explained([test], ...explainers);
  });
}
