// A server of a group may be right to say nothing. The report of a stall must not blame it.
import { Node } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { labTest, runTests, subjectOf, type FailureReport } from '../src/index.ts';

const GUIDE = 'A majority elects a leader.';
const SERVERS = ['s1', 's2', 's3', 's4'];

/** Asks one server after the other, every 10 ms. */
class Client extends Node<{ kind: string; request?: string }, string> {
  attempts = 0;
  override onRequest(): void {
    this.onTimer();
  }
  override onTimer(): void {
    this.send(SERVERS[this.attempts++ % SERVERS.length] ?? '', { kind: 'ask', request: 'go' });
    this.setTimer('again', 10);
  }
}

/** Knows no leader, and so stays silent. */
class Silent extends Node<{ kind: string }> {}

/** Knows no leader, and says so. */
class Refuser extends Node<{ kind: string }> {
  override onMessage(from: string): void {
    this.send(from, { kind: 'not-leader' });
  }
}

async function stallWith(server: typeof Silent): Promise<FailureReport | undefined> {
  const waits = labTest({
    id: 'B1',
    title: 'a request is answered',
    reading: { work: 'ongaro-2014', section: '5' },
    guide: GUIDE,
    run: async (subject) => {
      const servers = Object.fromEntries(SERVERS.map((id) => [id, 'server']));
      const cluster = subject.cluster({
        nodes: { c1: 'client', ...servers },
        network: { delayMs: 1 },
      });
      const asked = cluster.request('c1', 'go');
      await cluster.runUntil(() => asked.answered, { withinMs: 395, what: 'c1 is answered' });
    },
  });
  const subject = subjectOf({ client: Client, server });
  const [result] = await runTests({ tests: [waits], subject });
  return result?.failure;
}

test('a silent server of a group may wait for the others, and the advice of the test stays', async () => {
  const report = await stallWith(Silent);
  expect(report?.conclusion).toMatch(/^s4 has got the same ask from c1 10 times/);
  expect(report?.advice).toMatch(/^s4 may be right to wait for the other nodes/);
  expect(report?.advice).toContain(GUIDE);
});

test('a stall says that all replies were of one kind', async () => {
  expect((await stallWith(Refuser))?.conclusion).toMatch(
    /It has got 40 messages since, all not-leader, from 4 nodes\. The last one came from s4 \(#\d+\)$/,
  );
});
