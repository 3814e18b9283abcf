// A client may have timers that are not for retries, and replies that are for other requests.
import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import { describe, expect, test } from 'vitest';
import { labTest, runTests, subjectOf, type FailureReport } from '../src/index.ts';

type Message = { readonly kind: 'ask' | 'reply'; readonly number: number; readonly text: string };

class Echo extends Node<Message> {
  override onMessage(from: NodeId, message: Message): void {
    this.send(from, { ...message, kind: 'reply' });
  }
}

/** Sends each request once, and sets no timer. */
class Once extends Node<Message, string, string> {
  next = 1;
  waiting = new Map<number, { id: RequestId; text: string }>();
  override onRequest(id: RequestId, text: string): void {
    const number = this.next++;
    this.waiting.set(number, { id, text });
    this.ask(number);
    this.setTimers(number);
  }
  override onMessage(_from: NodeId, { number, text }: Message): void {
    const open = this.waiting.get(number);
    if (open === undefined) return;
    this.waiting.delete(number);
    this.respond(open.id, text);
  }
  override onTimer(_timer: string): void {}
  setTimers(_number: number): void {}
  ask(number: number): void {
    const open = this.waiting.get(number);
    if (open !== undefined) this.send('s1', { kind: 'ask', number, text: open.text });
  }
}

/** Its only timer has nothing to do with retries. */
class Idle extends Once {
  override setTimers(_number: number): void {
    this.setTimer('idle', 500);
  }
}

/** The link loses the messages of the first 100 ms. Each further request comes 200 ms after the one before. */
async function reportOf(
  client: typeof Once,
  requests: number,
  withinMs = 2000,
  server: typeof Echo = Echo,
  link = { from: 's1', to: 'c1' },
): Promise<FailureReport | undefined> {
  const waits = labTest({
    id: 'A1',
    title: 'the first request is answered',
    reading: { work: 'lamport-2001', section: '2.4' },
    guide: 'Answer.',
    run: async (subject) => {
      const cluster = subject.cluster({
        nodes: { c1: 'client', s1: 'server' },
        network: { delayMs: 5 },
        faults: [{ kind: 'link', atMs: 0, ...link, lossProbability: 1, forMs: 100 }],
      });
      const first = cluster.request('c1', 'first');
      for (let at = 1; at < requests; at++) cluster.request('c1', `text ${at}`, { atMs: at * 200 });
      await cluster.runUntil(() => first.answered, { withinMs, what: 's1 gets its echo through' });
    },
  });
  const subject = subjectOf({ client, server });
  const [result] = await runTests({ tests: [waits], subject });
  return result?.failure;
}

test('a timer that never sent anything is not called the cause when a later request sets it anew', async () => {
  const report = await reportOf(Idle, 3);
  expect(report?.conclusion).toMatch(/^s1's reply to c1 was lost, and c1 sent r1 only once$/);
  expect(report?.advice).toMatch(/retry timer is missing.*If 'idle' is meant for retries/);
});

test('a timer that further requests postpone may not be the retry timer', async () => {
  const report = await reportOf(Idle, 20, 4000);
  expect(report?.conclusion).toMatch(/^c1 set its timer 'idle' at #\d+ for 500 ms, and it has not/);
  expect(report?.advice).toMatch(/If r1 does not need 'idle', the mistake is elsewhere/);
});

test("a timer that requests postpone at the server does not hide the client's mistake", async () => {
  class Watchful extends Echo {
    override onMessage(from: NodeId, message: Message): void {
      super.onMessage(from, message);
      this.setTimer('quiet', 500);
    }
  }
  class Bored extends Once {
    override setTimers(number: number): void {
      if (number === 2) this.setTimer('report', 10_000);
    }
  }
  expect((await reportOf(Bored, 20, 4000, Watchful))?.advice).not.toContain(
    "does not need 'quiet'",
  );
});

test('a timer that fired in vain may not be the retry timer', async () => {
  const report = await reportOf(Idle, 1);
  expect(report?.advice).toMatch(/If 'idle' is not meant for retries, the retry timer is missing/);
});

test('a cancelled timer that never sent anything is not called the timer of the request', async () => {
  class Cancelling extends Idle {
    override onMessage(from: NodeId, message: Message): void {
      super.onMessage(from, message);
      this.cancelTimer('idle');
    }
    override setTimers(number: number): void {
      if (number === 1) super.setTimers(number);
    }
  }
  const report = await reportOf(Cancelling, 2);
  expect(report?.conclusion).toMatch(/c1 cancelled its timer 'idle' at #\d+/);
  expect(report?.advice).toMatch(/the retry timer is missing/);
});

test('of two timers, the report names the one that has sent the request again', async () => {
  class OneRetry extends Idle {
    override setTimers(number: number): void {
      super.setTimers(number);
      this.setTimer('retry', 40);
    }
    override onTimer(timer: string): void {
      if (timer === 'retry') this.ask(1);
    }
  }
  const report = await reportOf(OneRetry, 1);
  expect(report?.conclusion).toMatch(/c1 did not set its timer again when it fired/);
  expect(report?.advice).not.toMatch(/idle|missing/);
});

test.each([1, 3])(
  'of two timers that sent nothing, the report names the one with the number of the request (%i requests)',
  async (requests) => {
    class Numbered extends Idle {
      override setTimers(number: number): void {
        super.setTimers(number);
        this.setTimer(String(number), 40);
      }
    }
    const report = await reportOf(Numbered, requests);
    expect(report?.advice).toMatch(/as the string '1'\.$/);
  },
);

test('a report names the lost reply of the open request, not the reply to a later one', async () => {
  const report = await reportOf(Once, 3);
  expect(report?.conclusion).toBe(
    "s1's reply to c1 was lost, and c1 has no timer that would make it ask again",
  );
});

test('a report does not say that the reply to a later request was all that the client needed', async () => {
  /** Sends the first request to itself, so nothing is lost. */
  class Astray extends Once {
    override ask(number: number): void {
      if (number === 1) this.send('c1', { kind: 'ask', number: 0, text: '' });
      else super.ask(number);
    }
  }
  const report = await reportOf(Astray, 3);
  expect(report?.conclusion).toMatch(/and with that it answered r3;/);
  expect(report?.advice).toMatch(/^Follow the messages for r1/);
});

test.each([
  ['short', 2000],
  ['long', 4000],
])(
  'a report names a short timer though each reply comes many attempts later, in a %s run',
  async (_, withinMs) => {
    class Hasty extends Once {
      override setTimers(_number: number): void {
        this.setTimer('retry', 1);
      }
      override onTimer(): void {
        const [open] = this.waiting.values();
        this.waiting.clear();
        if (open !== undefined) this.onRequest(open.id, open.text);
      }
    }
    const report = await reportOf(Hasty, 1, withinMs);
    expect(report?.conclusion).toMatch(/gave up after 1 ms, when its timer 'retry' fired/);
    expect(report?.advice).toMatch(/^Let c1 wait longer than a whole attempt takes: 10 ms/);
  },
);

test('a timer that onTimer sets and then cancels is not said to be never set', async () => {
  class Cancels extends Idle {
    override setTimers(_number: number): void {
      this.setTimer('retry', 20);
    }
    override onTimer(timer: string): void {
      this.ask(1);
      this.setTimer(timer, 20);
      this.cancelTimer(timer);
    }
  }
  const report = await reportOf(Cancels, 1);
  expect(report?.conclusion).toMatch(/c1 cancelled its timer in the handler that set it/);
});

describe('a request whose own timer ends after a lost attempt', () => {
  class Mute extends Echo {
    override onMessage(): void {}
  }
  /** The timer of a request sends once, and is not set again. Another timer keeps running. */
  class GivesUp extends Once {
    override setTimers(number: number): void {
      this.setTimer(String(number), 20);
    }
    override onStart(): void {
      this.setTimer('cycle', 300);
    }
    override onTimer(timer: string): void {
      if (timer === 'cycle') this.setTimer('cycle', 300);
      else this.ask(Number(timer));
    }
  }
  const lostAsks = { from: 'c1', to: 's1' };

  test('is named', async () => {
    const report = await reportOf(GivesUp, 1, 2000, Mute, lostAsks);
    expect(report?.conclusion).toMatch(/^c1's last ask for r1 was lost/);
  });

  test('is not called given up if another timer sends it again', async () => {
    class HandsOver extends GivesUp {
      override onTimer(timer: string): void {
        super.onTimer(timer);
        if (timer === 'cycle') this.ask(1);
      }
    }
    const report = await reportOf(HandsOver, 1, 2000, Mute, lostAsks);
    expect(report?.text).toContain('has no answer');
    expect(report?.text).not.toContain('last ask for r1');
  });
});
