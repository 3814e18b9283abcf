import { Node, type NodeId } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { type Cluster, type FailureReport, labTest, runTests, subjectOf } from '../src/index.ts';

interface Message {
  readonly kind: 'ask' | 'reply';
  readonly number: number;
  readonly text: string;
}

/** Sends its latest request again and again. */
class Client extends Node<Message, string> {
  open: string[] = [];
  text = '';

  override onRequest(id: string, text: string): void {
    this.open.push(id);
    this.text = text;
    this.onTimer();
  }

  override onTimer(): void {
    this.send('s1', { kind: 'ask', number: this.open.length, text: this.text });
    this.setTimer('retry', 10);
  }
}

class Silent extends Node<Message> {}

class Printer extends Node<Message, never, never, { printed: string }> {
  override onMessage(from: NodeId, message: Message): void {
    this.output('printed', message.text);
    this.send(from, { ...message, kind: 'reply' });
  }
}

async function reportOf(
  classes: Parameters<typeof subjectOf>[0],
  play: (cluster: Cluster) => Promise<unknown>,
  nodes: Record<string, string> = { c1: 'client', s1: 'server', s2: 'server' },
): Promise<FailureReport | undefined> {
  const failing = labTest({
    id: 'A1',
    title: 'it works',
    reading: { work: '', section: '' },
    run: async (subject) => void (await play(subject.cluster({ nodes, network: { delayMs: 1 } }))),
  });
  const subject = subjectOf({ client: Client, server: Silent, ...classes });
  return (await runTests({ tests: [failing], subject }))[0]?.failure;
}

async function awaitAnswer(cluster: Cluster, withinMs = 200): Promise<void> {
  const asked = cluster.request('c1', 'hello');
  await cluster.runUntil(() => asked.answered, { withinMs, what: 'an answer' });
}

async function printTwice(cluster: Cluster): Promise<void> {
  cluster.request('c1', 'hello');
  await cluster.runFor(15);
  const [, second] = cluster.acts.filter(({ kind }) => kind === 'output');
  cluster.expect(false, 's1 printed twice', second);
}

test('the network is not blamed for a message that a node sent twice', async () => {
  class Hasty extends Client {
    override onTimer(): void {
      super.onTimer();
      super.onTimer();
    }
  }
  const report = await reportOf({ client: Hasty, server: Printer }, printTwice);
  expect(report?.conclusion).toMatch(/: c1 sent both messages in one handler, at #4$/);
});

test('a reply is not called lost if its copy arrived', async () => {
  const report = await reportOf({ server: Printer }, (cluster) => {
    const conditions = { lossProbability: 1, duplicateProbability: 1 };
    cluster.inject({ kind: 'link', atMs: 0, from: 's1', to: 'c1', ...conditions });
    return printTwice(cluster);
  });
  expect(report?.conclusion).toMatch(/\d: c1 sent its ask again$/);
});

test('a shared timer is found if both requests are equal', async () => {
  const report = await reportOf({}, (cluster) => {
    cluster.inject({ kind: 'cut', atMs: 0, links: [['c1', 's1']], forMs: 5 });
    cluster.request('c1', 'hello');
    return awaitAnswer(cluster);
  });
  expect(report?.conclusion).toContain('c1 sent r1 only once');
});

test('a server that has restarted is not called down', async () => {
  class Patient extends Client {
    override onTimer(): void {
      super.onTimer();
      if (this.now() > 30) this.setTimer('retry', 9000);
    }
  }
  const report = await reportOf({ client: Patient }, (cluster) => {
    cluster.inject({ kind: 'crash', atMs: 0, node: 's1', forMs: 60 });
    return awaitAnswer(cluster);
  });
  expect(report?.conclusion).toContain('set its timer retry for 9000 ms');
});

test('a stall names the cut that still stops all messages of the client', async () => {
  const report = await reportOf({}, (cluster) => {
    cluster.partition(['c1', 's2'], ['s1']);
    return awaitAnswer(cluster);
  });
  expect(report?.conclusion).toContain("At the end, the network stops c1's messages to s1");
});

test('a server that is cut off from its helper is not told to mend its waiting', async () => {
  class Relay extends Silent {
    override onMessage(_: NodeId, message: Message): void {
      this.send('s2', message);
    }
  }
  const report = await reportOf({ server: Relay }, (cluster) => {
    cluster.partition(['c1', 's1'], ['s2']);
    return awaitAnswer(cluster);
  });
  expect(report?.conclusion).toContain("At the end, the network stops s1's messages to s2");
  expect(report?.advice).toContain('let c1 ask that one');
});

test('a reply that a crash has taken is not called removed', async () => {
  class Once extends Printer {
    override onMessage(from: NodeId, message: Message): void {
      if (this.now() < 5) super.onMessage(from, message);
    }
  }
  const report = await reportOf({ server: Once }, (cluster) => {
    cluster.inject({ kind: 'cut', atMs: 0, links: [['s1', 'c1']], forMs: 5 });
    cluster.inject({ kind: 'crash', atMs: 6, node: 's1', forMs: 1 });
    return awaitAnswer(cluster);
  });
  expect(report?.conclusion).toContain('it restarted');
  expect(report?.advice).toContain('sync');
});

test('an example says so if its second run went another way', async () => {
  let runs = 0;
  const report = await reportOf({}, async (cluster) => {
    await cluster.runFor(1);
    cluster.expect(++runs > 1, 'c1 is wrong');
  });
  expect(report?.text).toContain('The failure did not reproduce with the same seed');
  expect(report?.events).toEqual([]);
});

test('if two runs fail in different ways, the sentence and the events are of the same run', async () => {
  let runs = 0;
  const report = await reportOf({}, async (cluster) => {
    cluster.request('c1', 'hello');
    await cluster.runFor(++runs === 1 ? 20 : 50);
    cluster.expect(false, `it is wrong at ${cluster.nowMs} ms`);
  });
  expect(report?.violation.sentence).toBe('it is wrong at 50 ms');
  expect(report?.text).toContain('did not reproduce');
});

test('a long run shows the fields of its early events, and says that later ones lack them', async () => {
  const report = await reportOf({}, (cluster) => awaitAnswer(cluster, 51_000));
  expect(report?.events[0]?.sentence).toContain('open 0 → 1');
  expect(report?.text).toContain('the events after #5 do not show the changes of fields');
});

test('a long run that goes wrong early is told as a short one is', async () => {
  class Store extends Client {
    override onRequest(id: string, text: string): void {
      if (text === 'go') return this.onTimer();
      this.text = text;
      this.respond(id, null as never);
    }
  }
  const reportAfter = (ms: number): Promise<FailureReport | undefined> =>
    reportOf({ client: Store }, async (cluster) => {
      cluster.request('c1', 'poison');
      const at = cluster.request('c1', 'go');
      const cause = () => ({ sentence: 'c1 sent a wrong text', at, advice: 'Check it.' });
      await cluster.runUntil(() => false, { withinMs: ms, what: 'peace', cause });
    });
  const [short, long] = [await reportAfter(50), await reportAfter(51_000)];
  expect([long?.script, long?.events]).toEqual([short?.script, short?.events]);
  expect(long?.text).not.toContain('changes of fields');
});

test.each([
  [(at: number) => at < 30, 'c1 with s1–s30, s31 with s32–s100', 'c1 s1–s30 | s31–s100'],
  [(at: number) => at % 2 === 0, 's16, s18 and 41 more', 's16 and 42 more'],
])('a partition of many nodes takes a short line: %#', async (isNear, step, event) => {
  const servers = Array.from({ length: 100 }, (_, at) => `s${at + 1}`);
  const near = servers.filter((_, at) => isNear(at));
  const far = servers.filter((node) => !near.includes(node));
  const play = (cluster: Cluster): Promise<void> => {
    cluster.partition(['c1', ...near], far);
    return awaitAnswer(cluster);
  };
  const nodes = { c1: 'client', ...Object.fromEntries(servers.map((node) => [node, 'server'])) };
  const report = await reportOf({}, play, nodes);
  expect(report?.script?.[0]).toContain(step);
  expect(report?.events[0]?.sentence).toContain(event);
});

test('a long script keeps a crash in its middle', async () => {
  const report = await reportOf({}, (cluster) => {
    for (let atMs = 0; atMs < 50; atMs++)
      cluster.request('s2', `word${'s'.repeat(atMs % 11)}`, { atMs });
    cluster.inject({ kind: 'crash', atMs: 25, node: 's1' });
    return awaitAnswer(cluster);
  });
  expect(report?.text).toMatch(/more steps\n +· at 25 ms s1 crashes\n.*more steps/);
});
