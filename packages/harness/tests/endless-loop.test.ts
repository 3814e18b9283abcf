// A run that reaches its limit of events names the loop that made them.
import { Node, type NodeId } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { type FailureReport, labTest, runTests, subjectOf } from '../src/index.ts';

type Message = { kind: 'Ask' | 'No'; index: number };

/** n1 asks, n2 refuses, and n1 asks again at once. */
const asker = (step: number) =>
  class extends Node<Message> {
    override onStart(): void {
      if (this.id === 'n1') this.send('n2', { kind: 'Ask', index: 1 });
    }
    override onMessage(from: NodeId, { kind, index }: Message): void {
      this.send(
        from,
        kind === 'Ask' ? { kind: 'No', index } : { kind: 'Ask', index: index + step },
      );
    }
  };

const ticker = (delayMs: number) =>
  class extends Node<never> {
    override onStart(): void {
      if (this.id === 'n1') this.setTimer('tick', delayMs);
    }
    override onTimer(): void {
      this.setTimer('tick', delayMs);
    }
  };

async function reportOf(
  node: ReturnType<typeof asker | typeof ticker>,
  spec: object = {},
): Promise<FailureReport | undefined> {
  const rests = labTest({
    id: 'A1',
    title: 'the cluster comes to rest',
    reading: { work: 'ongaro-2014', section: '5' },
    guide: '',
    run: (subject) =>
      subject
        .cluster({ nodes: { n1: 'node', n2: 'node' }, maxEvents: 200, ...spec })
        .runFor(100_000),
  });
  const [result] = await runTests({ tests: [rests], subject: subjectOf({ node }) });
  return result?.failure;
}

test('messages that answer each other are named, with their senders', async () => {
  const report = await reportOf(asker(0));
  expect(report?.conclusion).toBe(
    'n2 sends No at once when it gets Ask. n1 sends Ask at once when it gets No, again and again',
  );
  expect(report?.advice).toMatch(/^The same Ask and No go round/);
  expect(report?.events).toHaveLength(4);
});

test('messages that change in each turn are not called the same', async () => {
  expect((await reportOf(asker(1)))?.advice).toMatch(/^Nothing slows Ask and No down/);
});

test('a timer without a delay is named', async () => {
  expect((await reportOf(ticker(0)))?.conclusion).toBe(
    'n1 sets the timer tick at once when its timer tick fires, again and again',
  );
});

test('a heartbeat is no loop', async () => {
  const report = await reportOf(ticker(10));
  expect(report?.conclusion).toBeUndefined();
  expect(report?.advice).toContain('--max-events');
});

test('messages that multiply in no fixed order are named, with the handler that doubles them', async () => {
  class Doubler extends asker(0) {
    override onMessage(from: NodeId, { kind, index }: Message): void {
      const next = (): Message => ({
        kind: this.random.chance(0.5) ? 'Ask' : 'No',
        index: index + 1,
      });
      this.send(from, next());
      if (kind === 'No' && index > 16) this.send(from, next());
    }
  }
  const report = await reportOf(Doubler);
  expect(report?.conclusion).toMatch(
    /cause each other without a pause\. At #\d+, one No made n\d send 2 of them/,
  );
});

test('a handler that sends hundreds of copies is named', async () => {
  const sender = (indexOf: (at: number) => number) =>
    class extends asker(0) {
      override onStart(): void {
        if (this.id === 'n1') this.setTimer('tick', 10);
      }
      override onTimer(): void {
        for (let at = 0; at < 600; at++) this.send('n2', { kind: 'Ask', index: indexOf(at) });
      }
      override onMessage(from: NodeId, { kind, index }: Message): void {
        if (kind === 'Ask') this.send(from, { kind: 'No', index });
      }
    };
  expect((await reportOf(sender(() => 1)))?.conclusion).toBe(
    'At #3, n1 sent n2 the same Ask 600 times',
  );
  expect((await reportOf(sender((at) => at)))?.conclusion).toBeUndefined();
});

test('a handler whose copies are all lost is named, too', async () => {
  class Sender extends ticker(10) {
    override onTimer(): void {
      for (let at = 0; at < 600; at++) this.send('n2', { kind: 'Ask' } as never);
    }
  }
  const report = await reportOf(Sender, { faults: [{ kind: 'crash', atMs: 1, node: 'n2' }] });
  expect(report?.conclusion).toMatch(/^At #\d, n1 sent n2 the same Ask 600 times$/);
});

test('a wide flood names the first node that passed a copy on', async () => {
  const flooder = (step: number) =>
    class extends asker(0) {
      override onMessage(_: NodeId, { index }: Message): void {
        this.broadcast({ kind: 'Ask', index: index + step * this.random.integer(1, 1e9) });
      }
    };
  const nodes = Object.fromEntries([1, 2, 3, 4, 5].map((number) => [`n${number}`, 'node']));
  const spec = { nodes, network: { delayMs: 1 } };
  expect((await reportOf(flooder(0), spec))?.conclusion).toMatch(
    /^At #\d+, n\d got the Ask of #\d again, and still sent 4 of them$/,
  );
  expect((await reportOf(flooder(1), spec))?.conclusion).toBeUndefined();
});

test('a copy that is passed on among many other events is no flood', async () => {
  class Passer extends asker(0) {
    override onStart(): void {
      if (this.id === 'n1') for (const to of ['n2', 'n2']) this.send(to, { kind: 'Ask', index: 1 });
      this.setTimer('tick', 10);
    }
    override onMessage(from: NodeId, message: Message): void {
      if (this.id === 'n2') for (const to of [from, from]) this.send(to, message);
    }
    override onTimer(): void {
      this.setTimer('tick', 10);
    }
  }
  const report = await reportOf(Passer);
  expect(report?.violation.kind).toBe('runaway');
  expect(report?.conclusion).toBeUndefined();
});
