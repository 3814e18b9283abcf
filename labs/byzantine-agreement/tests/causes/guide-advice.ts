import type { Explainer, Protocol } from '@netsplit/harness';

/** For a test of unusual values. The advice of a broken rule is about usual ones, so the test's guide replaces it. */
export function guideForRules<P extends Protocol>(): Explainer<P> {
  return (_cluster, { kind }, { guide }) =>
    kind === 'invariant' ? { advice: `Make the earlier tests pass first. ${guide}` } : undefined;
}
