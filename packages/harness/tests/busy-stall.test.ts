// Stalls of busy clusters: the run is long, or further requests keep coming.
import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { labTest, runTests, subjectOf } from '../src/index.ts';
import type { Cluster, FailureReport } from '../src/index.ts';

async function reportOf(
  node: new () => Node<never, never, never>,
  play: (cluster: Cluster) => Promise<void>,
  maxEvents = 100_000,
): Promise<FailureReport | undefined> {
  const waits = labTest({
    id: 'A1',
    title: 'all finish',
    reading: { work: 'lamport-2001', section: '2.4' },
    guide: 'Finish.',
    run: (subject) =>
      play(
        subject.cluster({ nodes: { n1: 'node', n2: 'node' }, network: { delayMs: 5 }, maxEvents }),
      ),
  });
  const [result] = await runTests({ tests: [waits], subject: subjectOf({ node }) });
  return result?.failure;
}

async function whileRequestsCome(cluster: Cluster): Promise<void> {
  for (let at = 0; at <= 50; at++) cluster.request('n1', 'go', { atMs: at * 20 });
  await cluster.runUntil(() => false, { withinMs: 1000, what: 'the work is done' });
}

/** n1 passes each request on to n2, and answers it. */
class Relay extends Node<'work', string, string> {
  override onRequest(id: RequestId): void {
    this.send('n2', 'work');
    this.respond(id, 'taken');
  }
}

class Postponer extends Relay {
  override onMessage(): void {
    this.setTimer('flush', 50);
  }
}

test('a report names a timer that the messages of further requests keep from firing', async () => {
  const report = await reportOf(Postponer, whileRequestsCome);
  expect(report?.conclusion).toMatch(
    /^n2 set its timer 'flush' at #\d+ for 50 ms, and it has not fired since. After that time, each of 47 further requests made n2 set it anew/,
  );
  expect(report?.advice).toMatch(/^setTimer replaces .* General advice for this test: Finish\.$/);
  expect(report?.events.at(-1)?.sentence).toContain('set its timer flush for 50 ms');
});

test('a timer that fires or is cancelled between the requests is not blamed', async () => {
  class Canceller extends Postponer {
    override onMessage(): void {
      super.onMessage();
      this.setTimer('done', 18);
    }
    override onTimer(): void {
      this.cancelTimer('flush');
    }
  }
  expect((await reportOf(Canceller, whileRequestsCome))?.conclusion).toMatch(/^no cause was found/);
});

test('a timer that a crash has taken is not blamed', async () => {
  const report = await reportOf(Postponer, (cluster) => {
    cluster.inject({ kind: 'crash', atMs: 910, node: 'n2', forMs: 1 });
    return whileRequestsCome(cluster);
  });
  expect(report?.conclusion).toMatch(/^no cause was found/);
});

test('a timer that watches another node from the start is not blamed', async () => {
  class Watcher extends Relay {
    override onStart(): void {
      if (this.id === 'n2') this.setTimer('suspect', 50);
    }
    override onMessage(): void {
      this.setTimer('suspect', 50);
    }
  }
  expect((await reportOf(Watcher, whileRequestsCome))?.conclusion).toMatch(/^no cause was found/);
});

test('a restart at the very end does not make the report call a lively cluster silent', async () => {
  const report = await reportOf(Relay, (cluster) => {
    cluster.inject({ kind: 'crash', atMs: 1001, node: 'n2', forMs: 1 });
    for (let at = 0; at <= 50; at++) cluster.request('n1', 'go', { atMs: at * 20 });
    return cluster.runUntil(() => false, { withinMs: 1003, what: 'the work is done' });
  });
  expect(report?.conclusion).toMatch(/Near the end of the run, the nodes still/);
});

type Round = { readonly kind: 'Ask' | 'Reply'; readonly round: number };

/** Begins a new round after 8 ms, while a reply takes 10. */
class Impatient extends Node<Round, string, string> {
  round = 0;
  asked = '';
  override onRequest(id: RequestId): void {
    this.asked = id;
    this.onTimer();
  }
  override onTimer(): void {
    this.send('n2', { kind: 'Ask', round: ++this.round });
    this.setTimer('retry', 8);
  }
  override onMessage(from: NodeId, { kind, round }: Round): void {
    if (kind === 'Ask') this.send(from, { kind: 'Reply', round });
    else if (round === this.round) this.respond(this.asked, 'done');
  }
}

const waitLong = async (cluster: Cluster): Promise<void> => {
  cluster.request('n1', 'go');
  await cluster.runUntil(() => false, { withinMs: 40_000, what: 'n1 answers' });
};

test.each([
  ['that is too long to record its fields', 100_000, 'stalled'],
  ['that ends at the limit of events', 12_000, 'runaway'],
])('a report names attempts that overtake their replies in a run %s', async (_, events, kind) => {
  const report = await reportOf(Impatient, waitLong, events);
  expect(report?.violation.kind).toBe(kind);
  expect(report?.conclusion).toMatch(/^n1 begins a new attempt every time before the last one/);
  expect(report?.advice).toMatch(/^Let n1 wait longer than a whole attempt takes: 10 ms/);
});

test('a long run is not blamed on late replies if the node counts them', async () => {
  class Counter extends Impatient {
    replies = 0;
    override onMessage(from: NodeId, message: Round): void {
      this.replies++;
      super.onMessage(from, message);
    }
  }
  expect((await reportOf(Counter, waitLong))?.conclusion).toMatch(/^no cause was found/);
});
