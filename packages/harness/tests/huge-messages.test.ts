import { Node, type NodeId } from '@netsplit/simulator/node';
import { expect, onTestFinished, test, vi } from 'vitest';
import { HandlerTimeout } from '../src/contract/hosting.ts';
import { labTest, runTests, subjectOf } from '../src/index.ts';

interface Batch {
  readonly texts: readonly string[];
}

/** Two nodes pass a batch to and fro. The clock is a mock, on which each handler takes 20 ms. */
async function resultOf(
  next: (texts: readonly string[]) => readonly string[],
  about: Parameters<typeof subjectOf>[1],
) {
  let realMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => realMs);
  onTestFinished(() => clock.mockRestore());
  class Passer extends Node<Batch> {
    override onStart(): void {
      if (this.id === 'n1') this.send('n2', { texts: ['a'.repeat(100), 'b'.repeat(100)] });
    }
    override onMessage(from: NodeId, { texts }: Batch): void {
      realMs += 20;
      this.send(from, { texts: next(texts) });
    }
  }
  const passing = labTest({
    id: 'A1',
    title: 'batches pass',
    reading: { work: 'waldo-1994', section: '4.3' },
    run: (subject) =>
      subject
        .cluster({ nodes: { n1: 'passer', n2: 'passer' }, network: { delayMs: 1 } })
        .runFor(110),
  });
  const subject = subjectOf({ passer: Passer }, about);
  const [result] = await runTests({ tests: [passing], subject, twice: false });
  return result;
}

/** After some hops, doubles a batch up to a size that keeps these tests quick. */
function doubling() {
  let hops = 0;
  return (texts: readonly string[]) =>
    ++hops > 84 && texts.length < 30_000 ? [...texts, ...texts] : texts;
}

test('a slow run of a lab ends when its messages are huge, and is not recorded', async () => {
  const { failure } = (await resultOf(doubling(), { lab: 'a-lab' })) ?? {};
  expect(failure?.violation.sentence).toBe(
    'n1 sent n2 a message of more than 2 MB at #100, and the run was stopped. Its field texts has 32,768 entries, and the first 1,000 are copies of only 2. The first message of more than 2 kB left n1 at #90',
  );
  expect(failure?.advice).toContain('only the new part');
  expect(failure?.events).toEqual([]);
});

test('a timeout after a huge message is not taken for an endless loop', async () => {
  const guard = (run: () => unknown): never => {
    run();
    throw new HandlerTimeout('too long');
  };
  const tenfold = (texts: readonly string[]) =>
    texts.length < 20_000 ? Array.from({ length: 10 }, () => texts).flat() : texts.slice(0, 2);
  const result = await resultOf(tenfold, { lab: 'a-lab', guard });
  expect(result?.failure?.violation.sentence).toContain('a message of more than 2 MB');
});

test('small messages may take long', async () => {
  expect(await resultOf((texts) => texts, { lab: 'a-lab' })).toMatchObject({ status: 'passed' });
});

test('a lab may have a huge message that has not grown', async () => {
  let hops = 0;
  const snapshot = () => (++hops % 20 === 0 ? ['s'.repeat(3_000_000)] : []);
  expect(await resultOf(snapshot, { lab: 'a-lab' })).toMatchObject({ status: 'passed' });
});

test('outside a lab, messages may be huge', async () => {
  expect(await resultOf(doubling(), {})).toMatchObject({ status: 'passed' });
});
