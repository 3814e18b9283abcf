// A scene that was made for one mistake also fails for others. So its guide follows what the run shows.

import type { Cluster, Explainer, Finding, LabTest, Protocol, Violation } from '@netsplit/harness';

export function withGuide<P extends Protocol>(explain: Explainer<P>): Explainer<P> {
  return (cluster, violation, test) => {
    const found = explain(cluster, violation, test);
    return found && { ...found, advice: andGuide(found.advice, test, violation) };
  };
}

/** Adds the guide of the test to the advice of a broken rule. */
export function ruleAndGuide<P extends Protocol>(
  _cluster: Cluster<P>,
  violation: Violation,
  test: LabTest,
): Finding<P> | undefined {
  const { kind, advice } = violation;
  return kind === 'invariant' && advice !== undefined
    ? { advice: andGuide(advice, test, violation) }
    : undefined;
}

export function guideOf({ guide = '' }: LabTest, violation: Violation): string {
  return typeof guide === 'string' ? guide : guide(violation);
}

function andGuide(advice: string, test: LabTest, violation: Violation): string {
  const guide = guideOf(test, violation);
  return guide === '' ? advice : `${advice} General advice for this test: ${guide}`;
}

/** A test by hand waits only for its first command, in an ordinary cluster. Its guide is about the scene after that. */
export function beforeTheScene<P extends Protocol>(
  _cluster: Cluster<P>,
  { kind }: Violation,
  { part }: LabTest,
): Finding<P> | undefined {
  if (kind !== 'stalled') return undefined;
  return {
    advice: `First make ${part}1 pass. This is a single command without any fault: the scene of this test has not begun.`,
  };
}
