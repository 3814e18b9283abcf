import { Node } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { labTest, runTests, subjectOf } from '../src/index.ts';

type Delay = (node: Node<never>, fired: number) => number;

/** The advice of a failure in which a client sets its timer at each request, and again whenever it fires. */
async function adviceWith(
  delay: Delay,
  requestsAtMs: number[],
  { seed = 1, guide = 'Read on.' } = {},
): Promise<unknown> {
  class Waiter extends Node<never> {
    fired = 0;
    override onRequest(): void {
      this.setTimer('retry', delay(this, this.fired));
    }
    override onTimer(): void {
      this.setTimer('retry', delay(this, ++this.fired));
    }
  }
  const failing = labTest({
    id: 'A1',
    title: 'it fails',
    reading: { work: 'waldo-1994', section: '§4.3' },
    guide,
    run: async (subject) => {
      const cluster = subject.cluster({ seed, nodes: { c1: 'client' } });
      for (const atMs of requestsAtMs) cluster.request('c1', { kind: 'add' }, { atMs });
      await cluster.runFor(5000);
      cluster.expect(false, 'it has failed');
    },
  });
  const subject = subjectOf({ client: Waiter });
  const [result] = await runTests({ tests: [failing], subject });
  return result?.failure?.advice;
}

test('a failure names a timer that gets a point in time as its delay', async () => {
  expect(await adviceWith((node) => node.now() + 50, [0, 700])).toMatch(
    /^First look at the timer 'retry'.*to 50 ms at 0 ms.*to 750 ms at 700 ms.*Read on\.$/,
  );
  expect(await adviceWith((node) => node.now() + node.random.integer(150, 300), [0, 900])).toMatch(
    /^First look at the timer 'retry'/,
  );
});

test('the timer is named once, whatever the test says about the clock', async () => {
  const adviceAfter = (guide: string) => adviceWith((node) => node.now() + 50, [0, 700], { guide });
  expect(await adviceAfter('Stamp it with this.now().')).toMatch(/^First look at the timer/);
  expect(await adviceAfter('Do not add this.now() to it.')).toBe('Do not add this.now() to it.');
});

test('a failure names a timer that gets seconds', async () => {
  expect(await adviceWith(() => 0.5, [4990])).toMatch(
    /^First look at the timer 'retry'.*to 0\.5 ms at 499\d ms.*not seconds/,
  );
});

test.each<[string, Delay]>([
  ['is constant', () => 1000],
  ['is random', (node) => node.random.integer(150, 3000)],
  ['is short at times', (_, fired) => (fired % 2 === 0 ? 100 : 0.1)],
  ['doubles', (_, fired) => 50 * 2 ** fired],
  ['grows by steps', (_, fired) => 100 * (fired + 1)],
  ['doubles with jitter', (node, fired) => node.random.integer(40, 160) * 2 ** fired],
  ['leads up to a deadline', (node) => 6000 - node.now()],
])('a failure does not blame a delay that %s', async (_, delay) => {
  for (let seed = 1; seed <= 20; seed++) {
    expect(await adviceWith(delay, [0, 30 * seed, 100 * seed], { seed }), `seed ${seed}`).toBe(
      'Read on.',
    );
  }
});

test('a failure does not blame a delay that doubles before its timer fires', async () => {
  const delay: Delay = (node) => 101 * 2 ** Math.floor(Math.log2(node.now() / 100 + 1));
  expect(await adviceWith(delay, [0, 100, 300, 700, 1500, 3100])).toBe('Read on.');
});
