// D23 loses a count if a phone retires too early, and also if the handoff itself is wrong. A run without retire tells them apart.

import { LabFailure, labTest, type LabTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { CHAIN, invariants } from '../handoff-rules.ts';
import { ask, replicas, settle } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { count } from '../specifications.ts';
import { testsWithCauses } from './of-single-tests.ts';

const LATE_MS = 1500;

const SENTENCE = 'A count is also lost in a run with a slow link in which no phone retires';
const ADVICE =
  'Mend the handoff first: the answer to retire may be right. While a token is on a slow link, older states of its phone still arrive. They must not replace or push out the slot of that token, or the phone drops a token that was never counted.';

const slowHandoff = labTest<Crdts>({
  title: 'a count arrives over a slow link',
  run: async (subject) => {
    const cluster = replicas(subject, CHAIN, invariants);
    cluster.inject({ kind: 'link', atMs: 0, from: 'p1', to: 'g1', delayMs: LATE_MS });
    await ask(cluster, 'p1', count(1));
    await cluster.runFor(2 * LATE_MS);
    cluster.heal();
    await settle(cluster, wrongCount, 5 * SETTLE_MS);
  },
});

/** If it blames a retirement for a count that is lost without one, too, its report says so. No verdict changes. */
function withRunWithoutRetiring(test: LabTest): LabTest {
  const run: LabTest['run'] = async (subject, options) => {
    try {
      return await test.run(subject, options);
    } catch (thrown) {
      if (!(thrown instanceof LabFailure)) throw thrown;
      const { test: failed, violates, violation, cluster, walk, ran } = thrown;
      if (!violation.sentence.includes('was switched off')) throw thrown;
      const { seed, maxEvents } = options;
      const other = await slowHandoff
        .run(subject, { seed, maxEvents, runs: 1 })
        .catch((error: unknown) => error);
      if (!(other instanceof LabFailure) || other.violation.kind !== 'expectation') throw thrown;
      const sentence = `${violation.sentence}. ${SENTENCE}`;
      const found = { ...violation, sentence, advice: ADVICE };
      throw new LabFailure({ test: failed, violates, violation: found, cluster, walk, ran });
    }
  };
  return { ...test, run };
}

/** The other tests stay the same objects, so the record of failures does not run them again when this file changes. */
export const testsWithProbes: readonly LabTest[] = testsWithCauses.map((test) =>
  test.id === 'D23' ? withRunWithoutRetiring(test) : test,
);
