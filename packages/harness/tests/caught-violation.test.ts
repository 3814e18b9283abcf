import { expect, onTestFinished, test, vi } from 'vitest';
import { labTest, subjectOf } from '../src/index.ts';
import { addedOnce } from './at-most-once.ts';
import { Client, counter, ForgetfulServer, type Counter } from './counter.ts';

const noAnswer = labTest<Counter>({
  id: 'A1',
  title: 'a client that hears nothing gives no answer',
  reading: { work: '', section: '' },
  run: async (subject) => {
    const cluster = subject.cluster({
      nodes: { c1: 'client', s1: 'server' },
      invariants: [addedOnce],
    });
    cluster.cutOneWay('s1', 'c1');
    const asked = cluster.request('c1', { kind: 'add' });
    await cluster
      .runUntil(() => asked.answered, { withinMs: 200, what: 'an answer' })
      .catch(() => undefined);
    cluster.expect(!asked.answered, 'c1 answered');
  },
});

test('a test that catches a stall gets a warning if it caught a broken invariant instead', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  await noAnswer.run(subjectOf(counter), { seed: 1, runs: 1 });
  expect(warn).not.toHaveBeenCalled();
  await noAnswer.run(subjectOf({ client: Client, server: ForgetfulServer }), { seed: 1, runs: 1 });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining(addedOnce.rule));
});
