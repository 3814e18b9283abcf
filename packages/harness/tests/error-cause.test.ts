// The report of a handler that throws names the earlier event that explains the error.
import type { Fault } from '@netsplit/simulator';
import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { labTest, runTests, subjectOf, type FailureReport } from '../src/index.ts';

interface Message {
  readonly kind: 'ask' | 'reply';
  readonly number: number;
  readonly request?: unknown;
}

const REQUEST = { kind: 'ping' };

class Client extends Node<Message, unknown, string> {
  next = 1;
  waiting = new Map<number, RequestId>();

  override onRequest(id: RequestId, request: unknown): void {
    const number = this.next++;
    this.waiting.set(number, id);
    this.send('s1', { kind: 'ask', number, request });
    this.setTimer(String(number), 50);
  }

  override onTimer(name: string): void {
    if (!this.waiting.has(Number(name))) return;
    this.send('s1', { kind: 'ask', number: Number(name), request: REQUEST });
  }

  override onMessage(_from: NodeId, { number }: Message): void {
    const id = this.waiting.get(number);
    if (id === undefined) return;
    this.waiting.delete(number);
    this.respond(id, 'pong');
  }
}

class Server extends Node<Message> {
  override onMessage(from: NodeId, { number, request }: Message): void {
    if (typeof request !== 'object') throw new TypeError('this is no request');
    this.send(from, { kind: 'reply', number });
  }
}

const FIRST_IS_LOST: Fault = {
  kind: 'link',
  atMs: 0,
  from: 'c1',
  to: 's1',
  lossProbability: 1,
  forMs: 1,
};

async function reportOf(
  client: typeof Client,
  {
    faults = [],
    requests = 1,
    server = Server,
  }: { faults?: readonly Fault[]; requests?: number; server?: typeof Server } = {},
): Promise<FailureReport | undefined> {
  const example = labTest({
    id: 'A1',
    title: 'a request is answered',
    reading: { work: 'waldo-1994', section: '§4.3' },
    guide: 'Send the request.',
    run: async (code) => {
      const nodes = { c1: 'client', s1: 'server' };
      const cluster = code.cluster({ nodes, network: { delayMs: 5 }, faults });
      for (let made = 0; made < requests; made++) {
        cluster.request('c1', REQUEST);
        await cluster.runFor(2);
      }
      await cluster.runFor(1000);
    },
  });
  const subject = subjectOf({ client, server });
  const [result] = await runTests({ tests: [example], subject });
  return result?.failure;
}

test('an error at a second reply gets advice about copies, and not the guide', async () => {
  class Trusting extends Client {
    override onMessage(from: NodeId, message: Message): void {
      if (!this.waiting.has(message.number)) throw new TypeError('nothing waits');
      super.onMessage(from, message);
    }
  }
  const slow: Fault = { kind: 'link', atMs: 0, from: 's1', to: 'c1', delayMs: 500, forMs: 20 };
  const report = await reportOf(Trusting, { faults: [slow] });
  expect(report?.advice).toMatch(/^Mend this error first.* A message may come twice/);
  expect(report?.advice).not.toContain('General advice');
});

test.each([
  [NaN, /arithmetic with undefined/],
  [-Infinity, /of an empty list/],
])('a message with %d gets advice about the source of that number', async (number, advice) => {
  class Miscounting extends Client {
    override onRequest(): void {
      this.send('s1', { number } as Message);
    }
  }
  expect((await reportOf(Miscounting))?.advice).toMatch(advice);
});

test('an error in a timer names the event that removed the entry of this timer', async () => {
  class Uncancelled extends Client {
    override onTimer(name: string): void {
      if (!this.waiting.has(Number(name))) throw new TypeError('nothing waits');
    }
  }
  const report = await reportOf(Uncancelled);
  expect(report?.conclusion).toMatch(/^At #\d+ c1 removed waiting\[1\], and its timer '1' went on/);
  expect(report?.advice).toContain("this.cancelTimer('1')");
});

test('an error in timer 1 is not blamed on the removal of entry 10', async () => {
  class Broken extends Client {
    override onTimer(): void {
      throw new TypeError('a slip');
    }
  }
  const report = await reportOf(Broken, { faults: [FIRST_IS_LOST], requests: 10 });
  expect(report?.violation.sentence).toContain('a slip');
  expect(report?.conclusion).toBeUndefined();
  expect(report?.advice).toContain('General advice for this test: Send the request.');
});

test('an error at a retry says that the retry lacks the request of the first attempt', async () => {
  class Careless extends Client {
    override onTimer(name: string): void {
      const number = Number(name);
      this.send('s1', { kind: 'ask', number, request: this.waiting.get(number) });
    }
  }
  const report = await reportOf(Careless, { faults: [FIRST_IS_LOST] });
  expect(report?.conclusion).toMatch(/^c1's first ask .* field 'request'. Its retry .* another/);
  expect(report?.advice).toContain('onTimer of c1');
});

test.each([
  [['s1'], 'At #4 s1 got ask from c1, and sent its reply to itself'],
  [['s1', 'c1'], undefined],
])(
  'an error at a reply to %j blames the address only if no other node gets one',
  async (receivers, conclusion) => {
    class Misaddressing extends Server {
      override onMessage(_from: NodeId, message: Message): void {
        for (const to of receivers) super.onMessage(to, message);
      }
    }
    const report = await reportOf(Client, { server: Misaddressing });
    expect(report?.violation.sentence).toContain('this is no request');
    expect(report?.conclusion).toBe(conclusion);
  },
);

test('an equal heartbeat is not blamed if the node has changed since', async () => {
  class Beating extends Node<string> {
    beats = 0;
    hasCompacted = false;
    override onStart(): void {
      this.setTimer('tick', this.id === 'n1' ? 10 : 18);
    }
    override onTimer(): void {
      if (this.id === 'n2') return void (this.hasCompacted = true);
      this.send('n2', 'beat');
      this.setTimer('tick', 10);
    }
    override onMessage(): void {
      if (this.hasCompacted) throw new RangeError('the entry is gone');
      this.beats += 1;
    }
  }
  const example = labTest({
    id: 'A1',
    title: 'beats are heard',
    reading: { work: '', section: '' },
    run: (code) =>
      code.cluster({ nodes: { n1: 'node', n2: 'node' }, network: { delayMs: 5 } }).runFor(100),
  });
  const [result] = await runTests({ tests: [example], subject: subjectOf({ node: Beating }) });
  expect(result?.failure?.violation.sentence).toContain('the entry is gone');
  expect(result?.failure?.conclusion).toBeUndefined();
});

test('a first reply is not called late after a response to the wrong request', async () => {
  class Latest extends Client {
    override onMessage(): void {
      this.respond(this.waiting.get(this.next - 1) ?? '', 'pong');
    }
  }
  const report = await reportOf(Latest, { requests: 2 });
  expect(report?.conclusion).toMatch(/^c1 had answered r2 at #\d+, when it got the reply to r1$/);
});
