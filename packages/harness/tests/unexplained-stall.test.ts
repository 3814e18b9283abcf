// A report blames no event and no mistake that the run does not show.
import { Node, type RequestId } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { labTest, runTests, subjectOf } from '../src/index.ts';
import type { Cluster, FailureReport } from '../src/index.ts';

const GUIDE = 'Sync before you delete.';

class Idle extends Node<never> {}

/** Ticks for ever. It outputs at its third tick, and counts requests without answering them. */
class Ticker extends Node<never, string, never, { ready: object }> {
  ticks = 0;
  asked: RequestId[] = [];
  override onStart(): void {
    this.setTimer('tick', 10);
  }
  override onTimer(): void {
    if (++this.ticks === 3 && this.id === 'n1') this.output('ready', {});
    this.setTimer('tick', 10);
  }
  override onRequest(id: RequestId): void {
    this.asked.push(id);
  }
}

/** Sends heartbeats, and ignores requests. */
class Deaf extends Node<'beat', string> {
  override onStart(): void {
    this.setTimer('beat', 10);
  }
  override onTimer(): void {
    this.broadcast('beat');
    this.setTimer('beat', 10);
  }
}

async function stallOf(
  node: typeof Idle | typeof Ticker | typeof Deaf,
  play: (cluster: Cluster) => void = () => {},
): Promise<FailureReport | undefined> {
  const waits = labTest({
    id: 'D7',
    title: 'a snapshot survives',
    reading: { work: 'ongaro-2014', section: '5' },
    guide: GUIDE,
    run: async (subject) => {
      const cluster: Cluster = subject.cluster({
        nodes: { n1: 'node', n2: 'node' },
        faults: [{ kind: 'link', atMs: 0, forMs: 99, from: 'n1', to: 'n2', lossProbability: 1 }],
      });
      play(cluster);
      await cluster.runUntil(() => false, { withinMs: 100, what: 'all are done' });
    },
  });
  const [result] = await runTests({ tests: [waits], subject: subjectOf({ node }) });
  return result?.failure;
}

const markedIn = (report?: FailureReport): string | undefined =>
  report?.events.find(({ n }) => n === report.violation.event)?.sentence;

test('nodes that never begin are told to begin', async () => {
  const report = await stallOf(Idle);
  expect(report?.conclusion).toBe(
    'n1 and n2 did nothing after their start: they sent no message and set no timer',
  );
  expect(report?.advice).toMatch(/^Let onStart set a timer.* General advice for this test: Sync/);
  expect(markedIn(report)).toBe('n1 started');
});

test('a stall without a cause is marked at the last output, and says that it has no cause', async () => {
  const report = await stallOf(Ticker);
  expect(markedIn(report)).toContain('output ready');
  expect(report?.conclusion).toMatch(/^no cause was found\. No node has .* since #\d+$/);
  expect(report?.advice).toBe(`General advice for this test: ${GUIDE}`);
});

test('a stall without a cause is marked at the request that waits', async () => {
  const report = await stallOf(Ticker, (cluster) => cluster.request('n2', 'go'));
  expect(markedIn(report)).toContain('n2 was asked go');
  expect(report?.conclusion).toMatch(/^no cause was found\. n2 has not answered r1 \(#\d+\)\. /);
});

test('a request that its node did nothing with gets the advice of the test', async () => {
  expect((await stallOf(Idle, (cluster) => cluster.request('n1', 'go')))?.advice).toBe(GUIDE);
});

test('an ignored request is named although its node sends heartbeats', async () => {
  const report = await stallOf(Deaf, (cluster) => cluster.request('n2', 'go'));
  expect(report?.conclusion).toMatch(/^n2 did nothing with r1/);
});

test('links that change alike at one moment take one line', async () => {
  const report = await stallOf(Ticker, (cluster) => {
    cluster.inject({ kind: 'link', atMs: 20, from: 'n1', to: 'n2', delayMs: 7 });
    cluster.inject({ kind: 'link', atMs: 20, from: 'n2', to: 'n1', delayMs: 7 });
  });
  expect(report?.script).toEqual([
    expect.stringMatching(/^at 0 ms the link from n1 to n2 loses 100 %/),
    expect.stringMatching(/^at 20 ms each link between n1 and n2 takes 7 ms/),
  ]);
});
