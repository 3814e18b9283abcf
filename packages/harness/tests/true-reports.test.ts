import { Node, type NodeId } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { invariant, labTest, runTests, subjectOf } from '../src/index.ts';
import type { Cluster, FailureReport, Invariant } from '../src/index.ts';

type Request = { readonly kind: 'put' | 'look'; readonly key: string };

/** Keeps a key for n2, and drops its whole table at the first answer. Its timer makes thousands of other events. */
class Keeper extends Node<string, Request, boolean, { kept: object }> {
  hints = new Map<NodeId, Map<string, number>>();

  override onStart(): void {
    this.setTimer('tick', 1);
  }

  override onTimer(): void {
    this.setTimer('tick', 1);
  }

  override onRequest(id: string, { kind, key }: Request): void {
    if (kind === 'look') return this.respond(id, this.hints.size > 0);
    this.hints.set('n2', new Map([[key, 1]]));
    this.output('kept', { name: key });
    for (const part of [1, 2, 3, 4]) {
      this.disk.write(`part/${part}`, key);
      this.send('n2', 'hint');
    }
  }

  override onMessage(from: NodeId, message: string): void {
    if (message === 'hint') this.send(from, 'seen');
    else this.hints.delete(from);
  }
}

async function reportOf(invariants: readonly Invariant[] = []): Promise<FailureReport | undefined> {
  const keeps = labTest({
    id: 'A1',
    title: 'a key is kept',
    reading: { work: 'decandia-2007', section: '4.6' },
    run: async (subject) => {
      const nodes = { n1: 'keeper', n2: 'keeper' };
      const cluster: Cluster = subject.cluster({ nodes, invariants });
      cluster.request('n1', { kind: 'put', key: 'k1' });
      await cluster.runFor(3000);
      const look = cluster.request('n1', { kind: 'look', key: 'k1' });
      await cluster.runFor(1);
      cluster.expect(look.response === true, 'n1 has lost k1', look);
    },
  });
  const [result] = await runTests({ tests: [keeps], subject: subjectOf({ keeper: Keeper }) });
  return result?.failure;
}

test('a loss that a test finds much later is shown where it happened', async () => {
  const report = await reportOf();
  const removal = report?.events.find(({ sentence }) => sentence.includes('hints[n2] removed'));
  expect(removal).toBeDefined();
  expect(report?.violation.event).toBe(removal?.n);
  expect(report?.text).not.toContain('tick');
});

test('an event counts its writes and its receivers truly', async () => {
  const [put] = (await reportOf())?.events ?? [];
  expect(put?.sentence).toMatch(/; wrote 4 keys to disk; sent \S+ 4 times to n2$/);
});

test('an output that a rule cannot read is shown, and the code is not cleared', async () => {
  const readsKey = invariant('keys are short', () => (act) => {
    if (act.kind === 'output') (act.data as { key: string }).key.trim();
  });
  const report = await reportOf([readsKey]);
  expect(report?.violation.sentence).toContain('could not read the output kept {name k1} of n1');
  expect(report?.events.at(-1)?.sentence).toContain('output kept');
  expect(report?.text).not.toContain('not in your code');
});

/** Asks every millisecond, with a new number, and never answers its client. */
class Restless extends Node<number, 'go'> {
  count = 0;

  override onRequest(): void {
    this.onTimer();
  }

  override onTimer(): void {
    this.send('n2', this.count++);
    this.setTimer('again', 1);
  }
}

async function stallOf(withinMs: number, hasCause = false): Promise<FailureReport | undefined> {
  const answers = labTest({
    id: 'A1',
    title: 'a request is answered',
    reading: { work: 'waldo-1994', section: '4' },
    run: async (subject) => {
      const cluster: Cluster = subject.cluster({ nodes: { n1: 'node', n2: 'node' } });
      const go = cluster.request('n1', 'go');
      const found = { sentence: 'n1 took it', at: go, advice: 'Answer it.' };
      const cause = () => (hasCause ? found : undefined);
      await cluster.runUntil(() => go.answered, { withinMs, what: 'an answer', cause });
    },
  });
  const [result] = await runTests({ tests: [answers], subject: subjectOf({ node: Restless }) });
  return result?.failure;
}

// An analysis that compares each message with each other one does not end here.
test('a stall of 90,000 events gets its report', async () => {
  expect((await stallOf(45_000))?.events[0]?.sentence).toContain('n1 was asked go');
});

test('a stall is told by the cause that its test names', async () => {
  const report = await stallOf(20, true);
  expect(report?.violation.sentence).toBe(
    'this did not happen within 20 ms: an answer. n1 took it',
  );
  expect(report?.events.at(-1)?.sentence).toContain('n1 was asked go');
  expect(report?.advice).toBe('Answer it.');
});

test.each([
  ['n1', 'n2', /^n1's timer tick fired; sent ping to n2 \(lost\)/],
  ['n2', 'n1', /^n2 got ping from n1; sent pong to n1 \(lost\)/],
])('a story has the last loss from %s to %s before the violation', async (from, to, loss) => {
  class Pinger extends Node<string> {
    override onStart(): void {
      if (this.id === 'n1') this.setTimer('tick', 10);
    }
    override onTimer(): void {
      this.send('n2', 'ping');
      this.setTimer('tick', 10);
    }
    override onMessage(sender: NodeId, message: string): void {
      if (message === 'ping') this.send(sender, 'pong');
    }
  }
  const tires = labTest({
    id: 'A1',
    title: 'a node stops',
    reading: { work: 'demers-1987', section: '1' },
    run: async (subject) => {
      const cluster: Cluster = subject.cluster({
        nodes: { n1: 'pinger', n2: 'pinger' },
        network: { delayMs: 1 },
        faults: [{ kind: 'link', atMs: 15, forMs: 10, from, to, lossProbability: 1 }],
      });
      await cluster.runFor(30.5);
      cluster.expect(false, 'n1 went on', cluster.sent().at(-1));
    },
  });
  const [result] = await runTests({ tests: [tires], subject: subjectOf({ pinger: Pinger }) });
  expect(result?.failure?.events.map(({ sentence }) => sentence)).toContainEqual(
    expect.stringMatching(loss),
  );
});
