import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  commitTo,
  GradingQueue,
  openClass,
  type Round,
  takeIn,
  type Verdict,
} from '@netsplit/grader';

export const FIRST = fileURLToPath(new URL('../../../labs/first-contact', import.meta.url));

/** Two of the lab’s tests, and one that is hidden. */
export const round: Round = {
  name: 'autumn',
  lab: 'first-contact',
  tests: [
    { id: 'A1', part: 'A', title: 'the first', isHidden: false },
    { id: 'A2', part: 'A', title: 'the second', isHidden: false },
    { id: 'Z1', part: 'B', title: 'THE SECRET', isHidden: true },
  ],
  seeds: [7],
  runs: 1,
  labHash: 'ab'.repeat(32),
  isExam: false,
  startedAt: '2026-10-01T08:00:00.000Z',
};

/** Writes a round as the grader does, without running anything. alice passes all tests but A2, and bob all. */
export async function writeGradedRound(
  out: string,
  name = round.name,
  ofAlice = 'starter',
  startedAt = round.startedAt,
): Promise<void> {
  const store = await openClass({ out: out });
  const kept = await store.beginRound(
    { ...round, name, startedAt },
    { host: 'jail' },
    commitTo(round.seeds),
  );
  const queue = await GradingQueue.open(store);
  for (const [student, from] of [
    ['alice', ofAlice],
    ['bob', 'solution'],
  ] as const) {
    const submission = await takeIn(join(FIRST, from), 'first-contact');
    const { hash: digest } = submission;
    await store.addHandIn(kept, { student, path: `class/${student}`, submission, digest });
    await queue.askFirst(kept, digest);
    const job = await queue.take(kept);
    if (job === undefined) throw new Error('nothing was queued');
    await queue.finish(
      job,
      round.tests.map(({ id, part }): Verdict => {
        const fails = student === 'alice' && id === 'A2';
        return {
          netsplitVerdict: 1,
          submission: digest,
          lab: 'first-contact',
          test: id,
          part,
          status: fails ? 'failed' : 'passed',
          message: fails ? 'This rule was broken: THE RULE.' : 'Passed.',
          seeds: [],
          fingerprint: '',
          cost: { ms: 1, cpuMs: 1, events: 1 },
          host: 'jail',
          unsafe: false,
          versions: { grader: '0.1.0', node: '22.0.0' },
        };
      }),
      student === 'alice' ? [{ test: 'A2', seed: 1, text: 'A STORY OF ALICE.' }] : [],
    );
  }
  await queue.close();
  await store.close();
}
