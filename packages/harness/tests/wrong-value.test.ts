// A report begins at the value that a test objects to, wherever the run ended.
import { Node, type RequestId } from '@netsplit/simulator/node';
import { describe, expect, test } from 'vitest';
import { labTest, runTests, subjectOf, type FailureReport, type Subject } from '../src/index.ts';
import { Client, ForgetfulServer, Server, type Counter } from './counter.ts';

/** Numbers its requests from 1, as every other client does. */
class CountingClient extends Client {
  asked: RequestId[] = [];
  override onRequest(id: RequestId): void {
    this.asked.push(id);
    super.onRequest(`request ${this.asked.length}`);
  }
  override respond(id: RequestId, response: { value: number }): void {
    super.respond(this.asked[Number(id.slice('request '.length)) - 1] ?? '', response);
  }
}

/** Remembers an answer by the request's number alone, whoever asked. */
class MixingServer extends Server {
  override onMessage(client: string, message: Parameters<Server['onMessage']>[1]): void {
    const { request } = message;
    const value = this.answered.get(request);
    if (value === undefined) {
      this.total += 1;
      this.answered.set(request, this.total);
      this.output('added', { client, request, value: this.total });
    }
    this.send(client, { kind: 'total', request, value: value ?? this.total });
  }
}

describe('the report of a wrong answer that the test notices later', () => {
  test('begins at the wrong answer, and leaves out later events', async () => {
    const { violation, events, text } = await failureOf(CountingClient, MixingServer, {
      complain: (first, second) => `${second} was answered the value 1, as ${first} was`,
    });
    const told = events.map(({ sentence }) => sentence);
    expect(told.at(-1)).toMatch(/^c2 got total.*answered r2/);
    expect(violation.noticedAt).toBeGreaterThan(violation.event ?? 0);
    expect(text).not.toContain('r3');
  });
});

describe('the report of an effect that came twice', () => {
  test('ends with the reason for the second effect', async () => {
    const { conclusion } = await failureOf(Client, ForgetfulServer, {
      complain: () => "s1 added c1's request r1 twice",
    });
    expect(conclusion).toBe(
      'At #12 s1 did again what it had done at #7: its reply was lost, so c1 sent its add again',
    );
  });

  test('keeps that reason if the test cites both events', async () => {
    const { conclusion } = await failureOf(Client, ForgetfulServer, {
      complain: () => "s1 added c1's request r1 at #7 and at #12",
    });
    expect(conclusion).toMatch(/^At #12 s1 did again what it had done at #7/);
  });

  test('does not take gossip for a request, or a message to a third node for a reply', async () => {
    type Rumour = { kind: 'rumour'; text: string };
    /** s1 spreads a rumour in each cycle. s2 takes each copy for news, and passes it on. */
    class Site extends Node<Rumour, never, never, { heard: { text: string } }> {
      override onStart(): void {
        if (this.id === 's1') this.setTimer('cycle', 100);
      }
      override onTimer(): void {
        this.send('s2', { kind: 'rumour', text: 'tea' });
        this.setTimer('cycle', 100);
      }
      override onMessage(_from: string, rumour: Rumour): void {
        this.output('heard', { text: rumour.text });
        this.send('s3', rumour);
      }
    }
    const scene = labTest({
      id: 'A1',
      title: 'a rumour is news once',
      reading: { work: 'waldo-1994', section: '§4.3' },
      run: async (subject) => {
        const cluster = subject.cluster({ nodes: { s1: 'site', s2: 'site', s3: 'site' } });
        cluster.cutOneWay('s2', 's3');
        await cluster.runFor(250);
        cluster.expect(false, 's2 heard "tea" twice', cluster.outputs().at(-1));
      },
    });
    const [result] = await runTests({ tests: [scene], subject: subjectOf({ site: Site }) });
    expect(result?.failure?.conclusion).toMatch(
      /done at #\d+\. s1 sends its rumour periodically, and this one changed no field of s2$/,
    );
  });

  test('does not take the same news about another node for a repetition', async () => {
    class Member extends Node<object, never, never, { believes: object }> {
      suspects = ['s1', 's2'];
      override onStart(): void {
        if (this.id === 's1') this.setTimer('period', 100);
      }
      override onTimer(): void {
        this.send('s2', { member: this.suspects.pop(), state: 'suspect' });
        this.setTimer('period', 100);
      }
      override onMessage(_from: string, news: object): void {
        this.output('believes', news);
      }
    }
    const scene = labTest({
      id: 'A1',
      title: 'a suspicion ends',
      reading: { work: 'das-2002', section: '§4.2' },
      run: async (subject) => {
        const cluster = subject.cluster({ nodes: { s1: 'member', s2: 'member' } });
        await cluster.runFor(250);
        cluster.expect(false, 's2 suspects for too long', cluster.outputs().at(-1));
      },
    });
    const [result] = await runTests({ tests: [scene], subject: subjectOf({ member: Member }) });
    expect(result?.failure?.violation.sentence).toBe('s2 suspects for too long');
    expect(result?.failure?.conclusion).toBeUndefined();
  });
});

describe('the report of an effect that came twice because its record was gone', () => {
  test('tells when the node removed it', async () => {
    /** Remembers the latest request only. */
    class LatestOnly extends Server {
      override onMessage(client: string, message: Parameters<Server['onMessage']>[1]): void {
        const key = `${client}/${message.request}`;
        for (const other of this.answered.keys()) if (other !== key) this.answered.delete(other);
        super.onMessage(client, message);
      }
    }
    const { conclusion, events } = await failureOf(Client, LatestOnly, {
      complain: () => "s1 added c1's request r1 twice",
    });
    const [, when] = /In between, at #(\d+), s1 had removed answered/.exec(conclusion ?? '') ?? [];
    expect(events.map(({ n }) => n)).toContain(Number(when));
  });
});

describe('the report of what a test saw when it looked at a node', () => {
  test('has the event that changed it', async () => {
    class Shelf extends Node<never, { look: string } | { drop: string }, { has: boolean }> {
      kept = new Map([['k2', 'blue']]);
      override onRequest(id: RequestId, request: { look: string } | { drop: string }): void {
        if ('drop' in request) this.kept.delete(request.drop);
        else this.respond(id, { has: this.kept.has(request.look) });
      }
    }
    const scene = labTest({
      id: 'A1',
      part: 'A',
      title: 'what is kept stays',
      reading: { work: 'waldo-1994', section: '§4.3' },
      run: async (subject) => {
        const cluster = subject.cluster({ nodes: { s1: 'server' } });
        cluster.request('s1', { drop: 'k2' });
        for (const key of ['k3', 'k4', 'k5', 'k2']) {
          await cluster.runFor(1);
          cluster.request('s1', { look: key });
        }
        await cluster.runFor(1);
        cluster.expect(false, 'nobody keeps k2: s1 was answered false');
      },
    });
    const [result] = await runTests({ tests: [scene], subject: subjectOf({ server: Shelf }) });
    const told = result?.failure?.events.map(({ sentence }) => sentence).join('\n');
    expect(told).toContain('kept[k2] removed');
  });
});

describe('the report of a request that is answered twice', () => {
  test('has the first answer, too', async () => {
    class Stubborn extends Client {
      override onMessage(_from: string, message: Parameters<Client['onMessage']>[1]): void {
        if (message.kind === 'total') this.respond(message.request, { value: message.value });
      }
    }
    const { violation, events } = await failureOf(Stubborn, Server, { complain: () => '' });
    expect(violation.sentence).toContain("respond('r2')");
    const answers = events.filter(({ sentence }) => sentence.includes('answered r2'));
    expect(answers.map(({ n }) => n < (violation.event ?? 0))).toContain(true);
  });
});

describe('the report of a sentence about a timer', () => {
  test('has the last event that set it, and says so', async () => {
    /** Waits anew whatever arrives. */
    class Shy extends Server {
      override onStart(): void {
        this.setTimer('election', 100);
      }
      override onMessage(client: string, message: Parameters<Server['onMessage']>[1]): void {
        super.onMessage(client, message);
        this.setTimer('election', 100);
      }
    }
    const { events } = await failureOf(Client, Shy, {
      complain: () => 's1 does not stand for election: something sets its election timer anew',
    });
    expect(events.at(-1)?.sentence).toMatch(/^s1 got add.*; set its timer election for \d/);
  });
});

async function failureOf(
  client: new () => Client,
  server: new () => Server | ForgetfulServer,
  { complain }: { complain: (first: RequestId, second: RequestId) => string },
): Promise<FailureReport> {
  const scene = labTest<Counter>({
    id: 'B1',
    part: 'B',
    title: 'each client gets its own answer',
    reading: { work: 'waldo-1994', section: '§4.3' },
    run: async (subject) => {
      const cluster = subject.cluster({
        nodes: { c1: 'client', c2: 'client', s1: 'server' },
        network: { delayMs: 5 },
        faults: [{ kind: 'link', atMs: 0, from: 's1', to: 'c1', lossProbability: 1, forMs: 20 }],
      });
      const first = cluster.request('c1', { kind: 'add' });
      await cluster.runFor(1);
      const second = cluster.request('c2', { kind: 'add' });
      await cluster.runFor(100);
      // Nothing that comes later is to blame.
      cluster.request('c1', { kind: 'add' });
      await cluster.runFor(100);
      cluster.expect(false, complain(first.id, second.id));
    },
  });
  const subject = subjectOf({ client, server }, { lab: 'counter' });
  const [result] = await runTests({ tests: [scene], subject });
  if (result?.failure === undefined) throw new Error('the test passed');
  return result.failure;
}

describe('the events of a report', () => {
  test('have the crash of the node itself, however much else there is to tell', async () => {
    /** Two nodes play with a ball, which has a mark for each hit. */
    class Player extends Node<{ ball: string }, never, never, { hit: { ball: string } }> {
      hits = 0;
      override onStart(): void {
        if (this.id === 's2') this.send('s1', { ball: 'ball' });
      }
      override onMessage(from: string, { ball }: { ball: string }): void {
        this.hits += 1;
        this.output('hit', { ball });
        this.send(from, { ball });
      }
    }
    const events = await eventsOf(subjectOf({ server: Player }), async (subject) => {
      const cluster = subject.cluster({
        nodes: { s1: 'server', s2: 'server' },
        network: { delayMs: 10 },
        faults: [{ kind: 'crash', atMs: 175, node: 's1', forMs: 1 }],
      });
      await cluster.runFor(215);
      cluster.expect(false, 's1 has forgotten how often it hit the ball', cluster.outputs().at(-1));
    });
    // Ten events, and the restart that shows the lost field.
    expect(events).toHaveLength(11);
    expect(events).toContainEqual(expect.stringMatching(/^s1 restarted.*hits \d+ → 0/));
    expect(events).toContain('s1 crashed');
  });

  test('tell which timers were set, and for how long', async () => {
    class NamedTimers extends Client {
      override setTimer(name: string, delayMs: number): void {
        super.setTimer(`retry-${name}`, delayMs);
      }
    }
    const subject = subjectOf({ client: NamedTimers, server: Server });
    const events = await eventsOf(subject, async (counter) => {
      const cluster = counter.cluster({ nodes: { c1: 'client', s1: 'server' } });
      await cluster.runFor(100);
      cluster.request('c1', { kind: 'add' });
      await cluster.runFor(20);
      cluster.expect(false, 'c1 was answered, and its retry timer was set for too short a time');
    });
    expect(events.join('\n')).toContain('set its timer retry-r1 for 50 ms');
  });

  test('have the loss of a text that the sentence quotes', async () => {
    class Echo extends Node<{ text: string }, { text: string }, never, { got: { text: string } }> {
      override onRequest(_: RequestId, { text }: { text: string }): void {
        this.send('s2', { text });
      }
      override onMessage(_: string, { text }: { text: string }): void {
        this.output('got', { text });
      }
    }
    const events = await eventsOf(subjectOf({ server: Echo }), async (subject) => {
      const cluster = subject.cluster({ nodes: { s1: 'server', s2: 'server' } });
      cluster.partition(['s1'], ['s2']);
      cluster.request('s1', { text: 'one' } as never);
      await cluster.runFor(20);
      cluster.heal();
      for (let at = 0; at < 20; at++) cluster.request('s1', { text: `no. ${at}` } as never);
      await cluster.runFor(20);
      cluster.request('s1', { text: 'two' } as never);
      await cluster.runFor(20);
      cluster.expect(false, "s2 got 'two' before 'one'", cluster.outputs().at(-1));
    });
    expect(events).toContainEqual(expect.stringMatching(/one.* to s2 was lost: the link was cut/));
  });
});

async function eventsOf(
  subject: Subject,
  run: (subject: Subject<Counter>) => Promise<void>,
): Promise<readonly string[]> {
  const reading = { work: 'waldo-1994', section: '§4.3' };
  const scene = labTest<Counter>({ id: 'A1', title: 'it is right', reading, run });
  const [result] = await runTests({ tests: [scene], subject });
  return (result?.failure?.events ?? []).map((event) => event.sentence);
}
