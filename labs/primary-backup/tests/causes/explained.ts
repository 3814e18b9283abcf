// Chooses the failures that this lab explains.

import {
  explained as withCauses,
  type Explainer as AnyExplainer,
  type Finding as AnyFinding,
  type LabTest,
} from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';

export type Finding = AnyFinding<PrimaryBackup>;
type Explainer = AnyExplainer<PrimaryBackup>;

/** The same tests. A broken rule, and a failure with advice of its own, show their cause themselves and stay as they are. */
export function explained(
  tests: readonly LabTest[],
  ...explainers: readonly Explainer[]
): readonly LabTest[] {
  const limited = explainers.map(
    (explain): Explainer =>
      (cluster, violation, test) =>
        violation.kind === 'invariant' || violation.advice !== undefined
          ? undefined
          : explain(cluster, violation, test),
  );
  return withCauses(tests, ...limited);
}

/** An explainer for the tests with these ids only. */
export function inTests(ids: readonly string[], explain: Explainer): Explainer {
  return (cluster, violation, test) =>
    ids.includes(test.id) ? explain(cluster, violation, test) : undefined;
}
