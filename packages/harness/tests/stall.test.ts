// A run that stalls says who could have moved it, and why nobody did.
import type { Fault } from '@netsplit/simulator';
import { Node, type RequestId } from '@netsplit/simulator/node';
import { describe, expect, test } from 'vitest';
import {
  answeredUnderLoad,
  invariant,
  labTest,
  runTests,
  subjectOf,
  type FailureReport,
  type Subject,
} from '../src/index.ts';
import { Client, counter, OneShotClient, Server, type Counter } from './counter.ts';

const nodes = { c1: 'client', s1: 'server' };
const lossy = {
  nodes,
  network: { delayMs: 5 },
  faults: [{ kind: 'link', atMs: 0, from: 'c1', to: 's1', lossProbability: 1, forMs: 20 }],
} as const;

const crashOfC1 = { kind: 'crash', node: 'c1' } as const;

/** s1 has a cycle, and sends only in the first one. */
class Rumour extends Node<string> {
  override onStart(): void {
    if (this.id === 's1') this.setTimer('cycle', 10);
  }
  override onTimer(): void {
    if (this.now() === 10) this.send('s2', 'digest');
    this.setTimer('cycle', 10);
  }
}

/** Only s1 sets its timer again. */
class Follower extends Node<never> {
  state = { role: 'candidate' };
  override onStart(): void {
    this.setTimer('election', this.id === 's1' ? 10 : 20);
  }
  override onTimer(): void {
    this.state.role = 'follower';
    if (this.id === 's1') this.setTimer('election', 10);
  }
}

type CopyMessage =
  | { kind: 'store'; word: string; round: number }
  | { kind: 'refused'; lacks: string }
  | { kind: 'stored' };

/** s1 sends a word to the others every 10 ms; s3 refuses it, and s1 does not care. */
class Copy extends Node<CopyMessage, never, never, { stored: { word: string } }> {
  round = 0;
  word = '';
  override onStart(): void {
    if (this.id === 's1') this.onTimer();
  }
  override onTimer(): void {
    this.store('blue');
    this.round += 1;
    for (const to of ['s2', 's3']) {
      this.send(to, { kind: 'store', word: 'blue', round: this.round });
    }
    this.setTimer('again', 10);
  }
  override onMessage(from: string, message: CopyMessage): void {
    if (message.kind !== 'store') return;
    if (this.id === 's3') return this.send(from, { kind: 'refused', lacks: 'first' });
    this.store(message.word);
    this.send(from, { kind: 'stored' });
  }
  private store(word: string): void {
    if (this.word === word) return;
    this.word = word;
    this.output('stored', { word });
  }
}

describe('a stall', () => {
  test('lists the steps of its test after the event that explains it, too', async () => {
    const subject = subjectOf({ client: OneShotClient, server: Server });
    const { script } = await stallOf(subject, async (counter) => {
      const cluster = counter.cluster(lossy);
      const add = cluster.request('c1', { kind: 'add' });
      await cluster.runFor(100);
      cluster.crash('s1');
      cluster.restart('s1');
      await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
    });
    expect(script).toContain('at 100 ms s1 crashes');
  });

  test('names the lost request of a client without a timer', async () => {
    const subject = subjectOf({ client: OneShotClient, server: Server });
    const { conclusion, advice, violation } = await stallOf(subject, async (counter) => {
      const cluster = counter.cluster(lossy);
      const add = cluster.request('c1', { kind: 'add' });
      await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
    });
    expect(conclusion).toBe(
      "c1's add to s1 was lost, and c1 has no timer that would send it again",
    );
    expect(advice).not.toBe(GUIDE);
    expect(violation.event).toBe(4);
  });

  test('lists the conditions of the network, if there are any but delay', async () => {
    const { text } = await stallOf(
      subjectOf({ client: OneShotClient, server: Server }),
      async (counter) => {
        const cluster = counter.cluster({ nodes, network: { delayMs: 5, lossProbability: 1 } });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 100, what: 'it is added' });
      },
    );
    expect(text).toContain('all the time the network takes 5 ms and loses 100 % of its messages');
  });

  test('says when the timer of a lost request was cancelled for another one', async () => {
    class OneTimerClient extends OneShotClient {
      override onRequest(id: RequestId): void {
        super.onRequest(id);
        this.setTimer('retry', 50);
      }
      override onMessage(...delivery: Parameters<Client['onMessage']>): void {
        super.onMessage(...delivery);
        this.cancelTimer('retry');
      }
    }
    const { conclusion, advice } = await stallOf(
      subjectOf({ client: OneTimerClient, server: Server }),
      async (counter) => {
        const cluster = counter.cluster(lossy);
        const first = cluster.request('c1', { kind: 'add' });
        await cluster.runFor(20);
        cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => first.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(
      /cancelled its timer 'retry' at #\d+, when it had the answer to r2$/,
    );
    expect(advice).toContain('give each request a name of its own');
  });

  test('says so, too, when only the reply was lost', async () => {
    class AllDoneClient extends Client {
      override onMessage(...delivery: Parameters<Client['onMessage']>): void {
        for (const id of this.waiting) this.cancelTimer(id);
        super.onMessage(...delivery);
      }
    }
    const { conclusion } = await stallOf(
      subjectOf({ client: AllDoneClient, server: Server }),
      async (counter) => {
        const faults = [{ ...lossy.faults[0], from: 's1', to: 'c1' }];
        const cluster = counter.cluster({ ...lossy, faults });
        const first = cluster.request('c1', { kind: 'add' });
        await cluster.runFor(20);
        cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => first.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(
      /^s1's total to c1 was lost, and c1 cancelled the timer for r1 at #\d+, when it had the answer to r2$/,
    );
  });

  test('says when a timer that fired was not set again', async () => {
    class TwiceClient extends Client {
      override onTimer(id: RequestId): void {
        this.send('s1', { kind: 'add', request: id });
      }
    }
    const { conclusion, violation } = await stallOf(
      subjectOf({ client: TwiceClient, server: Server }),
      async (counter) => {
        const cluster = counter.cluster({ ...lossy, faults: [{ ...lossy.faults[0], forMs: 500 }] });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion).toContain(
      `did not set its timer again when it fired at #${violation.event}`,
    );
  });

  test('says when a timer that only changed a field also sent nothing', async () => {
    class ArmedClient extends Client {
      isArmed = true;
      override onTimer(): void {
        this.isArmed = false;
      }
    }
    const { advice } = await stallOf(
      subjectOf({ client: ArmedClient, server: Server }),
      async (counter) => {
        const cluster = counter.cluster(lossy);
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(advice).toMatch(/set the timer again.*it also sent nothing/);
  });

  test('says when a timer fired and did nothing at all', async () => {
    class EarlyReturn extends Client {
      override onTimer(): void {}
    }
    const { conclusion, advice } = await stallOf(
      subjectOf({ client: EarlyReturn, server: Server }),
      async (counter) => {
        const cluster = counter.cluster(lossy);
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(/c1 did nothing when its timer fired at #\d+/);
    expect(advice).toContain("the string 'r1'");
  });

  test('does not doubt the name of onTimer after a retry', async () => {
    class RetriesOnce extends Client {
      hasRetried = false;
      override onTimer(name: string): void {
        if (!this.hasRetried) super.onTimer(name);
        this.hasRetried = true;
      }
    }
    const { advice } = await stallOf(
      subjectOf({ client: RetriesOnce, server: Server }),
      async (counter) => {
        const cluster = counter.cluster({ ...lossy, faults: [], network: { lossProbability: 1 } });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(advice).toMatch(/did send at #\d+/);
  });

  test('says when a server sends its reply to itself', async () => {
    class Soliloquist extends Server {
      override onMessage(from: string, message: Counter['message']): void {
        if (from !== this.id) super.onMessage(this.id, message);
      }
    }
    const { conclusion } = await stallOf(
      subjectOf({ client: Client, server: Soliloquist }),
      async (counter) => {
        const cluster = counter.cluster({ nodes });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(/^s1 got c1's add at #\d+ and sent a message only to itself/);
  });

  test('names the node that ignores a message which comes again and again', async () => {
    class Deaf extends Server {
      override onMessage(): void {}
    }
    const { conclusion, text } = await stallOf(
      subjectOf({ client: Client, server: Deaf }),
      async (counter) => {
        const cluster = counter.cluster({ nodes, network: { delayMs: 5 } });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 500, what: 'it is added' });
      },
    );
    expect(conclusion).toBe(
      's1 has got the same add from c1 10 times, and sent nothing back at any of them',
    );
    expect(text).not.toContain(GUIDE);
  });

  test('names the lost reply that a node does not send again', async () => {
    class OnceServer extends Server {
      override onMessage(...delivery: Parameters<Server['onMessage']>): void {
        if (this.total === 0) super.onMessage(...delivery);
      }
    }
    const { conclusion, advice } = await stallOf(
      subjectOf({ client: Client, server: OnceServer }),
      async (counter) => {
        const [{ forMs, lossProbability }] = lossy.faults;
        const loss = {
          kind: 'link',
          atMs: 0,
          from: 's1',
          to: 'c1',
          lossProbability,
          forMs,
        } as const;
        const cluster = counter.cluster({ ...lossy, faults: [loss] });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 500, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(
      /^s1 replied to c1's add at #\d+, and the reply was lost\. It has got 9 copies/,
    );
    expect(advice).toContain('send its reply again');
  });

  test('names a reply that goes to another node', async () => {
    class Misdirecting extends Server {
      replies = 0;
      override send(...[to, message]: Parameters<Server['send']>): void {
        super.send(this.replies++ === 0 ? to : 'c2', message);
      }
    }
    const { conclusion } = await stallOf(
      subjectOf({ client: Client, server: Misdirecting }),
      async (counter) => {
        const faults = [{ ...lossy.faults[0], from: 's1', to: 'c1' }];
        const cluster = counter.cluster({ ...lossy, nodes: { ...nodes, c2: 'client' }, faults });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 500, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(/it sends that reply to c2 instead$/);
  });

  test('says what the node has forgotten that should send its reply again', async () => {
    class Forgetful extends Server {
      answers: string[] = [];
      override onMessage(client: string, message: Parameters<Server['onMessage']>[1]): void {
        if (this.total > 1 && !this.answers.includes(message.request)) return;
        this.answers = [];
        this.answers.push(message.request);
        super.onMessage(client, message);
      }
    }
    const { conclusion } = await stallOf(
      subjectOf({ client: Client, server: Forgetful }),
      async (counter) => {
        const faults = [{ ...lossy.faults[0], from: 's1', to: 'c1', forMs: 7 }];
        const cluster = counter.cluster({ ...lossy, faults });
        const first = cluster.request('c1', { kind: 'add' });
        await cluster.runFor(3);
        cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => first.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(/^s1 replied to c1's add at #\d+, and the reply was lost\./);
  });

  test('names the request that took the timer of a lost one', async () => {
    /** Its only timer sends the latest request again. */
    class LatestOnly extends Client {
      override onRequest(id: RequestId): void {
        this.waiting.push(id);
        this.onTimer();
      }
      override onTimer(): void {
        this.send('s1', { kind: 'add', request: this.waiting.at(-1) ?? '' });
        this.setTimer('retry', 50);
      }
    }
    /** Does nothing for a request before it has the one before. */
    class InOrder extends Server {
      override onMessage(client: string, message: Parameters<Server['onMessage']>[1]): void {
        if (message.request === `r${this.total + 1}`) super.onMessage(client, message);
      }
    }
    const { conclusion } = await stallOf(
      subjectOf({ client: LatestOnly, server: InOrder }),
      async (counters) => {
        const cluster = counters.cluster(lossy);
        const first = cluster.request('c1', { kind: 'add' });
        cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => first.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(
      /^c1 sent r1 only once: at #\d+, it set its timer retry anew for r2$/,
    );
  });

  test('names a timer that further requests keep from firing', async () => {
    /** Sends only its oldest request. */
    class Postponing extends Client {
      override onRequest(id: RequestId): void {
        if (this.waiting.push(id) === 1) this.onTimer();
        this.setTimer('retry', 50);
      }
      override onTimer(): void {
        this.send('s1', { kind: 'add', request: this.waiting[0] ?? '' });
      }
    }
    const run = async (counters: Subject<Counter>): Promise<void> => {
      const cluster = counters.cluster(lossy);
      const first = cluster.request('c1', { kind: 'add' });
      await answeredUnderLoad(cluster, first, {
        request: () => ({ kind: 'add' }),
        everyMs: 20,
        withinMs: 1000,
        situation: 'Its first message was lost',
      });
    };
    await run(subjectOf(counter) as Subject<Counter>);
    const { conclusion } = await stallOf(subjectOf({ client: Postponing, server: Server }), run);
    expect(conclusion).toMatch(/^c1 set its timer 'retry' at #\d+ .* each of 48 further requests/);
  });

  test('blames no loss that was made up for', async () => {
    /** Sends again until the server has it, and then waits for an answer that never comes. */
    class Confirmed extends Client {
      override onMessage(): void {
        for (const id of this.waiting) this.cancelTimer(id);
      }
    }
    const { conclusion } = await stallOf(
      subjectOf({ client: Confirmed, server: Server }),
      async (counters) => {
        const cluster = counters.cluster(lossy);
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(/^the last that c1 heard was total from s1/);
  });

  test('blames no gossip that needs no reply', async () => {
    /** Tells the server every 10 ms that it is there, and forgets its request. */
    class Chatty extends Client {
      override onStart(): void {
        this.setTimer('here', 10);
      }
      override onRequest(): void {
        this.send('s1', { kind: 'add', request: 'here' });
      }
      override onTimer(): void {
        this.send('s1', { kind: 'add', request: 'here' });
        this.setTimer('here', 10);
      }
    }
    class Silent extends Server {
      override onMessage(): void {}
    }
    const { conclusion } = await stallOf(
      subjectOf({ client: Chatty, server: Silent }),
      async (counters) => {
        const cluster = counters.cluster({ nodes, network: { delayMs: 5 } });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion ?? '').not.toContain('has got the same');
  });

  test('says that a client asks only one that is down', async () => {
    const { conclusion } = await stallOf(subjectOf(counter), async (counters) => {
      const cluster = counters.cluster({ nodes, network: { delayMs: 5 } });
      cluster.crash('s1');
      await cluster.runFor(1);
      const add = cluster.request('c1', { kind: 'add' });
      await cluster.runUntil(() => add.answered, { withinMs: 500, what: 'it is added' });
    });
    expect(conclusion).toMatch(
      /^c1 has sent its add to s1 \d+ times since #\d+, and to no other node: s1 is down$/,
    );
  });

  test('says that replies come and the client does nothing with them', async () => {
    class Deaf extends Client {
      override onMessage(): void {}
    }
    const { conclusion } = await stallOf(
      subjectOf({ client: Deaf, server: Server }),
      async (counters) => {
        const cluster = counters.cluster({ nodes, network: { delayMs: 5 } });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 500, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(
      /^c1 has got \w+ from s1 \d+ times since #\d+, and has done nothing with it: r1 is still open$/,
    );
  });

  test('blames the client, too, if its server replies only after asking another node', async () => {
    class Deaf extends Client {
      override onMessage(): void {}
    }
    class Indirect extends Server {
      override onMessage(from: string, message: Counter['message']): void {
        if (from === 's2') super.onMessage('c1', message);
        else this.send(this.id === 's1' ? 's2' : 's1', message);
      }
    }
    const subject = subjectOf({ client: Deaf, server: Indirect });
    const { conclusion } = await stallOf(subject, async (counters) => {
      const cluster = counters.cluster({ nodes: { ...nodes, s2: 'server' } });
      const add = cluster.request('c1', { kind: 'add' });
      await cluster.runUntil(() => add.answered, { withinMs: 500, what: 'it is added' });
    });
    expect(conclusion).toMatch(/^c1 has got \w+ from s1 .* and has done nothing with it/);
  });

  test('does not blame ignored replies while the client also asks another node', async () => {
    class AsksTwo extends Client {
      override onMessage(): void {}
      override send(...[to, message]: Parameters<Client['send']>): void {
        for (const server of [to, 's2']) super.send(server, message);
      }
    }
    const subject = subjectOf({ client: AsksTwo, server: Server });
    const { conclusion = '' } = await stallOf(subject, async (counters) => {
      const cluster = counters.cluster({ nodes: { ...nodes, s2: 'server' } });
      cluster.cutOneWay('s2', 'c1');
      const add = cluster.request('c1', { kind: 'add' });
      await cluster.runUntil(() => add.answered, { withinMs: 500, what: 'it is added' });
    });
    expect(conclusion).not.toContain('done nothing with it');
  });

  test('explains the request of the client that the test waits for', async () => {
    const subject = subjectOf({ client: OneShotClient, server: Server });
    const { conclusion } = await stallOf(subject, async (counters) => {
      const cluster = counters.cluster({ nodes: { ...nodes, c2: 'client' } });
      cluster.partition(['c1', 'c2'], ['s1']);
      cluster.request('c1', { kind: 'add' });
      const add = cluster.request('c2', { kind: 'add' });
      await cluster.runUntil(() => add.answered, { withinMs: 500, what: 'c2 answers' });
    });
    expect(conclusion).toMatch(/^c2's add/);
  });

  test('names the lost reply if nobody asks again', async () => {
    const { conclusion } = await stallOf(
      subjectOf({ client: OneShotClient, server: Server }),
      async (counters) => {
        const faults = [{ ...lossy.faults[0], from: 's1', to: 'c1' }];
        const cluster = counters.cluster({ ...lossy, faults });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 500, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(
      /^s1's \w+ to c1 was lost.*, and c1 has no timer that would make it ask again$/,
    );
  });

  test('says how long a patient client would still wait', async () => {
    class Patient extends Client {
      override onRequest(id: RequestId): void {
        super.onRequest(id);
        this.setTimer(id, 2000);
      }
    }
    const { conclusion } = await stallOf(
      subjectOf({ client: Patient, server: Server }),
      async (counters) => {
        const cluster = counters.cluster(lossy);
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(
      /set its timer r1 for 2000 ms: until then it does not repeat that attempt$/,
    );
  });

  describe('of a node that only notes a request, and sends on a timer of its own', () => {
    class Ticking extends Client {
      override onStart(): void {
        this.setTimer('tick', 100);
      }
      override onRequest(id: RequestId): void {
        this.waiting.push(id);
      }
      override onTimer(): void {
        this.send('s1', { kind: 'add', request: 'tick' });
        this.setTimer('tick', 100);
      }
    }
    const stallWithin = (withinMs: number): Promise<FailureReport> =>
      stallOf(subjectOf({ client: Ticking, server: Server }), async (counters) => {
        const cluster = counters.cluster({ nodes, network: { delayMs: 5 } });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs, what: 'it is added' });
      });

    test('does not take that timer for a pause between attempts', async () => {
      expect((await stallWithin(150)).text).not.toMatch(/last attempt|up to a\s+limit/);
    });

    test('asks where the node looks at the waiting request again', async () => {
      expect((await stallWithin(2000)).advice).toMatch(/^c1 sent nothing when it got r1/);
    });
  });

  test('names the last message to a node that nobody writes to any more', async () => {
    class Once extends Copy {
      override onTimer(): void {
        if (this.round === 0) super.onTimer();
        else this.setTimer('idle', 10);
      }
    }
    const { conclusion } = await stallOf(subjectOf({ server: Once }), async (servers) => {
      const cluster = servers.cluster({
        nodes: { s1: 'server', s2: 'server', s3: 'server' },
        network: { lossProbability: 1 },
      });
      await cluster.runUntil(() => false, { withinMs: 1000, what: 'the word is everywhere' });
    });
    expect(conclusion).toMatch(/^s1's store to s2 was lost.*\. s1 has sent s2 nothing since/);
  });

  test('names the restart after which a node writes to another no more', async () => {
    class FirstLifeOnly extends Node<string> {
      override onStart(): void {
        this.setTimer('tick', 10);
      }
      override onTimer(): void {
        if (this.id === 's1' && this.now() === 10) this.send('s2', 'word');
        this.setTimer('tick', 10);
      }
    }
    const { conclusion } = await stallOf(subjectOf({ server: FirstLifeOnly }), async (servers) => {
      const cluster = servers.cluster({
        nodes: { s1: 'server', s2: 'server' },
        network: { lossProbability: 1 },
        faults: [{ kind: 'crash', atMs: 15, node: 's1', forMs: 10 }],
      });
      await cluster.runUntil(() => false, { withinMs: 1000, what: 'the word is everywhere' });
    });
    expect(conclusion).toMatch(/ was lost\. s1 restarted at #\d+, and has sent s2 nothing since/);
  });

  test('does not say that a node did nothing if the run is too long for its states', async () => {
    class Queueing extends Node<never, unknown> {
      queue: RequestId[] = [];
      override onStart(): void {
        this.setTimer('tick', 1);
      }
      override onTimer(): void {
        this.setTimer('tick', 1);
      }
      override onRequest(id: RequestId): void {
        this.queue.push(id);
      }
    }
    const { text } = await stallOf(subjectOf({ client: Queueing }), async (clients) => {
      const cluster = clients.cluster({ nodes: { c1: 'client' } });
      const add = cluster.request('c1', { kind: 'add' });
      await cluster.runUntil(() => add.answered, { withinMs: 6000, what: 'it is added' });
    });
    expect(text).not.toContain('did nothing');
  });

  test('does not say that a node did nothing if it crashed before its first effect', async () => {
    class Stateless extends Node<string, unknown> {
      override onRequest(): void {
        this.send('s1', 'add');
      }
    }
    const { text } = await stallOf(subjectOf({ client: Stateless }), async (clients) => {
      const cluster = clients.cluster({ nodes: { c1: 'client', s1: 'client' } });
      await cluster.runFor(1);
      cluster.inject({ kind: 'crash', atMs: 1, node: 'c1', afterEffects: 0 });
      await cluster.runFor(1);
      const add = cluster.request('c1', { kind: 'add' });
      await cluster.runUntil(() => add.answered, { withinMs: 100, what: 'it is added' });
    });
    expect(text).toContain('c1 crashed after 0 effects');
    expect(text).not.toContain('did nothing');
  });

  test('names what a node still keeps when the run has come to rest', async () => {
    /** Takes out two words when there are three. */
    class Waiting extends Node<string, string> {
      waiting: string[] = [];
      override onRequest(_: RequestId, word: string): void {
        this.broadcast(word);
      }
      override onMessage(_: string, word: string): void {
        this.waiting.push(word);
        if (this.waiting.length > 2) this.waiting = this.waiting.slice(2);
      }
    }
    const { conclusion, advice } = await stallOf(
      subjectOf({ server: Waiting }),
      async (servers) => {
        const cluster = servers.cluster({ nodes: { s1: 'server', s2: 'server' } });
        for (const word of ['a', 'b', 'c', 'd']) cluster.request('s1', word as never);
        await cluster.runUntil(() => false, { withinMs: 1000, what: 'all words are taken' });
      },
    );
    expect(conclusion).toMatch(/^s2 still has 2 items in waiting, unchanged since #\d+\./);
    // The events do not show what s2 waits for, so the test's own advice follows.
    expect(advice).toMatch(/^What does s2 wait for/);
    expect(advice).toContain(GUIDE);
  });

  test('names a node that lives by timers and has none any more', async () => {
    const { conclusion } = await stallOf(subjectOf({ server: Follower }), async (servers) => {
      const cluster = servers.cluster({ nodes: { s1: 'server', s2: 'server' } });
      await cluster.runUntil(() => false, { withinMs: 100, what: 'somebody is elected' });
    });
    expect(conclusion).toMatch(/^s2 \(follower\) has no timer, .* fired at #\d+$/);
  });

  test('does not take a node that has only seen a word for one that stores it', async () => {
    class Seeing extends Copy {
      override onStart(): void {
        this.output('seen' as never, { word: 'blue' } as never);
        super.onStart();
      }
    }
    const { conclusion } = await stallOf(subjectOf({ server: Seeing }), async (servers) => {
      const cluster = servers.cluster({ nodes: { s1: 'server', s2: 'server', s3: 'server' } });
      const what = 's1, s2, s3 store the word blue';
      await cluster.runUntil(() => false, { withinMs: 200, what });
    });
    expect(conclusion).toMatch(/^s3 has not done this, unlike s/);
  });

  test('names the node that lacks what the others have, and the exchange that changes nothing', async () => {
    const { conclusion, events } = await stallOf(subjectOf({ server: Copy }), async (servers) => {
      const cluster = servers.cluster({ nodes: { s1: 'server', s2: 'server', s3: 'server' } });
      const what = 's1, s2, s3 store the word blue';
      await cluster.runUntil(() => false, { withinMs: 200, what });
    });
    expect(conclusion).toMatch(
      /^s3 has not done this, unlike (s1 and )?s2\. Since #\d+, s1 has sent s3 store \d+ times, with only one number changed; s3 always replies refused\(lacks first\), and s1 then does the same again$/,
    );
    expect(events.map(({ sentence }) => sentence)).toContainEqual(
      expect.stringMatching(/^s1 got refused/),
    );
  });

  test('blames no heartbeat where nobody is behind the others', async () => {
    const { conclusion, advice } = await stallOf(subjectOf({ server: Copy }), async (servers) => {
      const cluster = servers.cluster({ nodes: { s1: 'server', s2: 'server', s3: 'server' } });
      const what = 's1 notices that s2 is gone';
      await cluster.runUntil(() => false, { withinMs: 200, what });
    });
    expect(conclusion).toContain('no cause was found');
    expect(advice).toBe(GENERAL);
  });

  test('blames no exchange that ended long before', async () => {
    class Quiet extends Copy {
      override onTimer(): void {
        if (this.round < 6) super.onTimer();
        else this.setTimer('idle', 10);
      }
    }
    const { conclusion } = await stallOf(subjectOf({ server: Quiet }), async (servers) => {
      const cluster = servers.cluster({ nodes: { s1: 'server', s2: 'server', s3: 'server' } });
      const what = 's1, s2 and s3 store blue';
      await cluster.runUntil(() => false, { withinMs: 1000, what });
    });
    expect(conclusion ?? '').not.toContain('has sent s3 the same');
  });

  test('has the request that a node ignored', async () => {
    class Idle extends Client {
      override onRequest(): void {}
    }
    const { events } = await stallOf(
      subjectOf({ client: Idle, server: Server }),
      async (counter) => {
        const cluster = counter.cluster({ nodes });
        cluster.request('c1', { kind: 'add' });
        await cluster.runFor(100);
        cluster.expect(false, 'c1 was asked to add one, and no word of it came to s1');
      },
    );
    expect(events.at(-1)?.sentence).toBe('c1 was asked add as r1');
  });

  test("gives the test's own advice if the code sends nothing", async () => {
    class Empty extends Client {
      override onRequest(): void {}
    }
    const { conclusion, advice } = await stallOf(
      subjectOf({ client: Empty, server: Server }),
      async (counter) => {
        const cluster = counter.cluster({ nodes });
        const add = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(/^c1 did nothing with r1/);
    expect(advice).toBe(GUIDE);
  });
});

describe('a stall with a crash', () => {
  test.each([
    ['at once', { atMs: 30 }],
    ['inside its handler', { atMs: 0, afterEffects: 1 }],
  ])('asks nothing of a client that crashed for good, %s', async (_, when) => {
    const { conclusion, advice } = await stallOf(subjectOf(counter), (counters) =>
      addsInVain(counters, [
        { ...lossy.faults[0], forMs: 50 },
        { ...crashOfC1, ...when },
      ]),
    );
    expect(conclusion).toMatch(/^no cause was found\. No node has/);
    expect(advice).toBe(GENERAL);
  });

  test('knows the timers of a client whose crash has not struck', async () => {
    class Patient extends Client {
      override onRequest(id: RequestId): void {
        super.onRequest(id);
        this.setTimer(id, 2000);
      }
    }
    const { conclusion } = await stallOf(subjectOf({ ...counter, client: Patient }), (counters) =>
      addsInVain(counters, [...lossy.faults, { ...crashOfC1, atMs: 30, afterEffects: 1 }]),
    );
    expect(conclusion).toMatch(/set its timer r1 for 2000 ms/);
  });

  test('does not ask for a timer that the client had until its crash', async () => {
    class Greeting extends Client {
      override onStart(): void {
        if (this.now() > 0) this.send('s1', { kind: 'add', request: 'hello' });
      }
    }
    const { advice } = await stallOf(subjectOf({ ...counter, client: Greeting }), (counters) =>
      addsInVain(counters, [...lossy.faults, { ...crashOfC1, atMs: 30, forMs: 10 }]),
    );
    expect(advice).toBe(GENERAL);
  });

  test('names the question that a node leaves open after its restart', async () => {
    class Asking extends Server {
      override onMessage(): void {
        this.onTimer();
      }
      override onTimer(): void {
        this.send('c1', { kind: 'add', request: 'what now' });
        this.setTimer('ask', 50);
      }
    }
    const { conclusion, advice } = await stallOf(
      subjectOf({ ...counter, server: Asking }),
      (counters) => addsInVain(counters, [{ ...crashOfC1, atMs: 30, forMs: 10 }]),
    );
    expect(conclusion).toMatch(/^c1 restarted at #\d+ .* has got add from s1 \d+ times/);
    expect(advice).toContain('What should c1 reply to this add');
  });

  test('does not ask for a timer that a node needs only to recover', async () => {
    class Recovering extends Node<never> {
      override onStart(): void {
        if (this.now() > 0) this.setTimer('recover', 10);
      }
      override onTimer(): void {}
    }
    const { advice } = await stallOf(subjectOf({ server: Recovering }), (servers) =>
      spreadsInVain(servers, [{ kind: 'crash', atMs: 15, node: 's1', forMs: 10 }]),
    );
    expect(advice).toBe(GENERAL);
  });

  test.each(['s1', 's2'])('does not blame a lost message if %s is down', async (node) => {
    const { advice } = await stallOf(subjectOf({ server: Rumour }), (servers) =>
      spreadsInVain(servers, [{ kind: 'crash', atMs: 15, node }]),
    );
    expect(advice).toBe(GENERAL);
  });
});

describe('a stall with two requests', () => {
  /** Has room for one request, and one timer. Its messages do not say which request they are for. */
  class OneSlot extends Client {
    open = '';
    override onRequest(id: RequestId): void {
      this.remember(id);
      this.onTimer();
    }
    override onTimer(): void {
      this.send('s1', { kind: 'add', request: 'any' });
      this.setTimer('retry', 50);
    }
    override onMessage(): void {
      this.cancelTimer('retry');
      const id = this.take();
      if (id !== '') this.respond(id, { value: 1 });
    }
    remember(id: RequestId): void {
      this.open = id;
    }
    take(): RequestId {
      const { open } = this;
      this.open = '';
      return open;
    }
  }

  const twoRequests = async (counters: Subject<Counter>): Promise<void> => {
    const cluster = counters.cluster({ nodes, network: { delayMs: 5 } });
    const first = cluster.request('c1', { kind: 'add' });
    cluster.request('c1', { kind: 'add' }, { atMs: 7 });
    await cluster.runUntil(() => first.answered, { withinMs: 1000, what: 'it is added' });
  };

  test('names the field in which the second overwrote the id of the first', async () => {
    const { conclusion, advice, violation } = await stallOf(
      subjectOf({ ...counter, client: OneSlot }),
      twoRequests,
    );
    expect(conclusion).toBe(
      `at #${violation.event}, c1 overwrote the id of r1 with that of r2, in open. No field of c1 has the id of r1 any more`,
    );
    expect(advice).not.toContain('timer');
  });

  test('blames no timer if no message was lost', async () => {
    class OnDisk extends OneSlot {
      override remember(id: RequestId): void {
        this.disk.write('open', id);
      }
      override take(): RequestId {
        const id = String(this.disk.read('open'));
        this.disk.write('open', '');
        return id;
      }
    }
    const { conclusion } = await stallOf(subjectOf({ ...counter, client: OnDisk }), twoRequests);
    expect(conclusion).toMatch(/^the last that c1 heard/);
  });

  test('blames no field if the lost message had the id', async () => {
    class Stateless extends Client {
      latest = '';
      override onRequest(id: RequestId): void {
        this.latest = id;
        this.send('s1', { kind: 'add', request: id });
      }
      override onMessage(_: string, { request }: Counter['message']): void {
        this.respond(request, { value: 1 });
      }
    }
    const { conclusion } = await stallOf(subjectOf({ ...counter, client: Stateless }), (counters) =>
      addsInVain(counters, lossy.faults, [{ node: 'c1', atMs: 30 }]),
    );
    expect(conclusion).toMatch(/^c1's add to s1 was lost/);
  });
});

describe('a stall at a server that holds a request back', () => {
  const lostReplies = [{ ...lossy.faults[0], from: 's1', to: 'c1', forMs: 120 }];

  test.each([
    ['its first reply', 20],
    ['several replies', 70],
  ])('names what has changed at the server after %s', async (_, atMs) => {
    class Locking extends Server {
      isLocked = false;
      override onMessage(client: string, message: Counter['message']): void {
        if (client === 'c2') this.isLocked = true;
        if (!this.isLocked) super.onMessage(client, message);
      }
    }
    const { advice, events } = await stallOf(
      subjectOf({ client: Client, server: Locking }),
      (counters) => addsInVain(counters, lostReplies, [{ node: 'c2', atMs }]),
    );
    const lock = events.find(({ sentence }) => sentence.includes('isLocked false → true'));
    expect(advice).toContain(`changed at #${lock?.n}`);
    expect(advice).toContain('holds the add back');
  });

  test('does not take the reply to another request for a reply to this one', async () => {
    /** Replies to a request when the next one comes. */
    class OneBehind extends Server {
      held = '';
      override onMessage(client: string, { request }: Counter['message']): void {
        if (request === this.held) return;
        const [earlier = '', later = ''] = [this.held, request].toSorted();
        if (earlier !== '') this.send(client, { kind: 'total', request: earlier, value: 1 });
        this.held = later;
      }
    }
    const { conclusion, advice } = await stallOf(
      subjectOf({ client: Client, server: OneBehind }),
      async (counters) => {
        const cluster = counters.cluster({ ...lossy, faults: lostReplies });
        cluster.request('c1', { kind: 'add' });
        const second = cluster.request('c1', { kind: 'add' }, { atMs: 1 });
        await cluster.runUntil(() => second.answered, { withinMs: 1000, what: 'it is added' });
      },
    );
    expect(conclusion).toMatch(/^s1 has got the same add from c1 \d+ times, and sent nothing back/);
    expect(advice).not.toContain('reply again');
  });
});

describe('a stall among nodes that send periodically', () => {
  test('names the timer that leaves a node out, and asks for no confirmation', async () => {
    const { conclusion, advice } = await stallOf(subjectOf({ server: Rumour }), (servers) =>
      spreadsInVain(servers, []),
    );
    expect(conclusion).toMatch(/nobody else has, although s1's timer cycle has fired \d+ times$/);
    expect(advice).toBe(GENERAL);
  });

  test('blames no gossip whose timer a request has set anew', async () => {
    class Gossiping extends Client {
      override onStart(): void {
        this.onTimer();
      }
      override onRequest(): void {
        this.onTimer();
      }
      override onTimer(): void {
        this.send('s1', { kind: 'total', request: 'gossip', value: 0 });
        this.setTimer('gossip', 10);
      }
    }
    class Silent extends Server {
      override onMessage(): void {}
    }
    const { advice } = await stallOf(subjectOf({ client: Gossiping, server: Silent }), (counters) =>
      addsInVain(counters, []),
    );
    expect(advice).toBe(GENERAL);
  });
});

describe('the cause that a test names', () => {
  test.each([
    ['the last change is old', 'The last change is old'],
    ['a copy came late', 'A copy came late'],
    ['s1 took it', 's1 took it'],
    ['alice took it', 'alice took it'],
    ['commitIndex is 3', 'commitIndex is 3'],
    ['x is empty', 'x is empty'],
    ['a ← 3 is lost', 'a ← 3 is lost'],
  ])('begins with a capital, unless it begins with a name: %s', async (sentence, printed) => {
    const { violation } = await stallOf(subjectOf(counter), async (counters) => {
      const cluster = counters.cluster({ nodes: { ...nodes, alice: 'client' } });
      const cause = () => ({ sentence, at: undefined });
      await cluster.runUntil(() => false, { withinMs: 10, what: 'it is added', cause });
    });
    expect(violation.sentence).toBe(`this did not happen within 10 ms: it is added. ${printed}`);
  });
});

describe('a rule that a node breaks by doing nothing', () => {
  test('is reported at the event that ended its last timer', async () => {
    const stands = invariant<Counter>('every server stands for election', (report) => (act) => {
      if (act.kind === 'timer' && act.node === 's1' && act.atMs > 50) {
        report('s2 does not stand for election');
      }
    });
    const { conclusion, events, violation } = await stallOf(
      subjectOf({ server: Follower }),
      async (servers) => {
        const nodes = { s1: 'server', s2: 'server' };
        await servers.cluster({ nodes, invariants: [stands] }).runFor(100);
      },
    );
    expect(conclusion).toMatch(/^s2 \(follower\) has no timer/);
    expect(events.at(-1)?.sentence).toMatch(/^s2's timer election fired/);
    expect(violation.event).toBe(events.at(-1)?.n);
  });
});

const GUIDE = 'Send the request to the server.';
const GENERAL = `General advice for this test: ${GUIDE}`;

/** Waits for the answer to a request of c1. */
async function addsInVain(
  counters: Subject<Counter>,
  faults: readonly Fault[],
  later: readonly { node: string; atMs: number }[] = [],
): Promise<void> {
  const cluster = counters.cluster({ ...lossy, nodes: { ...nodes, c2: 'client' }, faults });
  const add = cluster.request('c1', { kind: 'add' }, { atMs: 1 });
  for (const { node, atMs } of later) cluster.request(node, { kind: 'add' }, { atMs });
  await cluster.runUntil(() => add.answered, { withinMs: 1000, what: 'it is added' });
}

/** Runs two servers on a network that loses everything. */
async function spreadsInVain(servers: Subject<Counter>, faults: readonly Fault[]): Promise<void> {
  const cluster = servers.cluster({
    nodes: { s1: 'server', s2: 'server' },
    network: { lossProbability: 1 },
    faults,
  });
  await cluster.runUntil(() => false, { withinMs: 1000, what: 'the word is everywhere' });
}

test('an error at a copy of a message is told with the first copy', async () => {
  class Trusting extends Client {
    override onMessage(...delivery: Parameters<Client['onMessage']>): void {
      if (this.waiting.length === 0) throw new TypeError('nothing waits');
      super.onMessage(...delivery);
    }
  }
  const { events, conclusion } = await stallOf(
    subjectOf({ client: Trusting, server: Server }),
    async (counter) => {
      const slow = {
        kind: 'link',
        atMs: 0,
        from: 's1',
        to: 'c1',
        delayMs: 900,
        forMs: 20,
      } as const;
      const cluster = counter.cluster({ ...lossy, faults: [slow] });
      cluster.request('c1', { kind: 'add' });
      await cluster.runFor(1000);
    },
  );
  const first = events.find(({ sentence }) => sentence.includes('answered r1'));
  expect(conclusion).toBe(`c1 had got the same total from s1 before, at #${first?.n}`);
});

async function stallOf(
  subject: Subject,
  run: (subject: Subject<Counter>) => Promise<void>,
): Promise<FailureReport> {
  const scene = labTest<Counter>({
    id: 'A1',
    part: 'A',
    title: 'a request is answered',
    reading: { work: 'waldo-1994', section: '§4.3' },
    guide: GUIDE,
    run,
  });
  const [result] = await runTests({ tests: [scene], subject });
  if (result?.failure === undefined) throw new Error('the test passed');
  return result.failure;
}

test('a stall without a cause names a first timer that outlasts the test', async () => {
  class Sleeper extends Server {
    override onStart(): void {
      this.setTimer('wake', 5000);
    }
  }
  const { conclusion } = await stallOf(subjectOf({ client: Client, server: Sleeper }), (counters) =>
    counters
      .cluster({ nodes: { s1: 'server' } })
      .runUntil(() => false, { withinMs: 1000, what: 'a leader is elected' }),
  );
  expect(conclusion).toMatch(/no timer has fired.* s1 set its timer wake for 5000 ms/);
});
