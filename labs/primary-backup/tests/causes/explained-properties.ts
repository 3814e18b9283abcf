// Adds causes to the smallest failing case of a property.

import { explainedTest, type Explainer, type LabTest } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';

/** The same tests. Examples, and failures with advice of their own, stay as they are. */
export function explainedProperties(
  tests: readonly LabTest[],
  ...explainers: readonly Explainer<PrimaryBackup>[]
): readonly LabTest[] {
  const limited = explainers.map(
    (explain): Explainer<PrimaryBackup> =>
      (cluster, violation, test) =>
        violation.advice === undefined ? explain(cluster, violation, test) : undefined,
  );
  return tests.map((test) => (test.kind === 'property' ? explainedTest(test, ...limited) : test));
}
