// One run may fit several mistakes. After a failure, smaller scenes tell them apart.

import { LabFailure, type LabTest, type Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { example } from '../test-kinds.ts';

/** A scene that only one of the mistakes fails. */
export interface Probe {
  readonly run: (subject: Subject<PrimaryBackup>) => Promise<void>;
  /** Follows the sentence of the failure. */
  readonly sentence: string;
  readonly advice: string;
}

/** If `test` fails with one of the texts in `guesses`, the first probe that fails in the same way gives the advice. No verdict changes. */
export function withProbes(
  test: LabTest,
  guesses: readonly string[],
  probes: readonly Probe[],
): LabTest {
  const run: LabTest['run'] = async (subject, options) => {
    try {
      return await test.run(subject, options);
    } catch (thrown) {
      if (!(thrown instanceof LabFailure)) throw thrown;
      const { test: failed, violates, violation, cluster, walk, ran } = thrown;
      if (!guesses.includes(violation.advice ?? '')) throw thrown;
      const { seed, maxEvents } = options;
      for (const { run: scene, sentence, advice } of probes) {
        const failure = await example({ title: test.title, run: scene })
          .run(subject, { seed, maxEvents, runs: 1 })
          .catch((error: unknown) => error);
        if (!(failure instanceof LabFailure) || failure.violation.kind !== violation.kind) continue;
        const found = { ...violation, sentence: `${violation.sentence}. ${sentence}`, advice };
        throw new LabFailure({ test: failed, violates, violation: found, cluster, walk, ran });
      }
      throw thrown;
    }
  };
  return { ...test, run };
}
