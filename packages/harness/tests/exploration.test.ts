import { Node, type NodeId } from '@netsplit/simulator';
import { describe, expect, test } from 'vitest';
import {
  clusterExploration,
  LabFailure,
  mannerOf,
  replay,
  runTests,
  subjectOf,
  type Exploration,
  type LabTest,
  type Subject,
} from '../src/index.ts';
import { recordFailure } from '../src/report/recording/record.ts';
import { guard } from '../src/subject/index.ts';

type Message = { readonly kind: 'add'; readonly id: string } | { readonly kind: 'added' };

/** Asks the server to add one, and asks again when it hears nothing. */
class Client extends Node<Message, 'add', 'done'> {
  waiting: string | null = null;

  override onRequest(id: string): void {
    this.waiting = id;
    this.ask();
  }

  override onTimer(): void {
    this.ask();
  }

  override onMessage(): void {
    if (this.waiting === null) return;
    this.respond(this.waiting, 'done');
    this.waiting = null;
    this.cancelTimer('again');
  }

  private ask(): void {
    if (this.waiting === null) return;
    this.send('s1', { kind: 'add', id: this.waiting });
    this.setTimer('again', 50);
  }
}

class Counter extends Node<Message, never, never, { added: number }> {
  count = 0;
  done = new Set<string>();

  override onMessage(from: NodeId, message: Message): void {
    if (message.kind !== 'add') return;
    if (this.isNew(message.id)) {
      this.count += 1;
      this.output('added', this.count);
    }
    this.done.add(message.id);
    this.send(from, { kind: 'added' });
  }

  protected isNew(id: string): boolean {
    return !this.done.has(id);
  }
}

/** The classic mistake. */
class Forgetful extends Counter {
  protected override isNew(): boolean {
    return true;
  }
}

const explore: Exploration = {
  nodes: { c1: 'client', s1: 'server' },
  requests: [{ node: 'c1', request: 'add' }],
  faults: { drops: 1, duplicates: 1, crashes: 0, partitions: [[['c1'], ['s1']]] },
  timers: 2,
  outputs: ['added'],
  properties: [
    {
      kind: 'always',
      name: 'added once',
      holds: ({ histories }) => (histories['s1'] ?? []).length <= 1 || 'it was added twice',
    },
    {
      kind: 'sometimes',
      name: 'the client is told',
      holds: ({ histories }) => (histories['c1'] ?? []).some(({ kind }) => kind === 'end'),
    },
  ],
};

function testOf(
  exploration: Exploration = explore,
  inTime?: (subject: Subject) => Promise<void>,
): LabTest {
  return clusterExploration({
    id: 'T1',
    part: 'T',
    title: 'in every run it is added once',
    reading: { work: 'saltzer-1984', section: 'x' },
    violates: 'at most once',
    explore: exploration,
    ...(inTime === undefined ? {} : { inTime }),
  });
}

async function failureOf(lab: LabTest, subject: Subject): Promise<LabFailure> {
  const failure: unknown = await lab.run(subject, { seed: 1, runs: 1 }).catch((error) => error);
  expect(failure).toBeInstanceOf(LabFailure);
  return failure as LabFailure;
}

const right = subjectOf({ client: Client, server: Counter });
const wrong = subjectOf({ client: Client, server: Forgetful });

describe('an exhaustive test', () => {
  test('passes when no run breaks a property, and says how many states there were', async () => {
    const { explored } = await testOf().run(right, { seed: 1, runs: 1 });
    expect(explored?.states).toBeGreaterThan(50);
    expect(explored?.complete).toBe(true);
  });

  test('blames an endless loop on the code, not on the rule of the test', async () => {
    class Loops extends Counter {
      protected override isNew(id: string): boolean {
        while (this.done.has(id));
        return true;
      }
    }
    const roles = { client: Client, server: Loops };
    const subject = subjectOf(roles, { guard: (run) => guard(run, 1000) });
    const [result] = await runTests({ tests: [testOf()], subject });
    expect(result?.failure?.violation).toMatchObject({ kind: 'code', isHang: true });
    expect(result?.failure?.text).toContain('look for a loop');
    expect(result?.failure?.text).not.toContain('at most once');
  });

  test('says so if it stopped before all states were seen', async () => {
    const { explored } = await testOf({ ...explore, states: 20 }).run(right, { seed: 1, runs: 1 });
    expect(explored).toEqual({ states: 20, complete: false, dived: 20, steps: expect.any(Number) });
    expect(explored?.steps).toBeGreaterThan(0);
  });

  test('goes beyond its own limit with `states`, and records the failure there', async () => {
    const brief = testOf({ ...explore, states: 2 });
    expect(await runTests({ tests: [brief], subject: wrong })).toMatchObject([
      { status: 'passed' },
    ]);
    const [result] = await runTests({ tests: [brief], subject: wrong, states: 1000 });
    expect(result?.failure).toMatchObject({ lost: undefined });
    expect(result?.failure?.text).toContain('it was added twice');
  });

  test('reports a shortest run that breaks a property', async () => {
    const [result] = await runTests({ tests: [testOf()], subject: wrong });
    const text = result?.failure?.text;
    expect(text).toContain('it was added twice');
    expect(text).toContain('at most once');
    expect(text).toMatch(/s1 got add.* from c1, and a copy stays under way/);
  });

  test('reports the order of a run, and no times', async () => {
    const [result] = await runTests({ tests: [testOf()], subject: wrong });
    const text = result?.failure?.text;
    expect(text).not.toMatch(/\d ms/);
    expect(text).toContain('the search chose the order of all events');
    expect(text).toMatch(/at #\d+ c1 is asked add/);
  });

  test('plays a run in which a set network delivers one message twice', async () => {
    const lab = testOf({ ...explore, network: 'set', faults: {}, timers: 0 });
    const [result] = await runTests({ tests: [lab], subject: wrong });
    expect(result?.failure?.violation.sentence).not.toContain('clock');
    expect(result?.failure?.text.match(/output added/g)).toHaveLength(2);
  });

  test('plays the run of code whose messages have a time, which is another one there', async () => {
    class Dated extends Client {
      override send(to: NodeId, message: Message): void {
        const dated: object = { ...message, at: this.now() };
        super.send(to, dated as Message);
      }
    }
    const dated = subjectOf({ client: Dated, server: Forgetful });
    const [result] = await runTests({ tests: [testOf()], subject: dated });
    const told = result?.failure?.events.map(({ sentence }) => sentence) ?? [];
    expect(told.filter((sentence) => sentence.includes('output added'))).toHaveLength(2);
  });

  test('reports a property that no run ever meets', async () => {
    class Deaf extends Node<Message> {}
    const { violation } = await failureOf(testOf(), subjectOf({ client: Client, server: Deaf }));
    expect(violation.sentence).toBe('this happened in no run: the client is told');
    // Records of mutants and of classes have this form.
    expect(mannerOf(violation, 'exhaustive')).toBe(
      'expectation: in none of all runs: the client is told',
    );
  });

  describe('of code that looks at its clock, which stands still in an exploration', () => {
    /** Believes that it was told when its clock says that enough time has gone by. */
    class Patient extends Client {
      override onMessage(): void {
        if (this.now() > 10) super.onMessage();
      }
    }
    const told = async (subject: Subject): Promise<void> => {
      const cluster = subject.cluster({ nodes: explore.nodes, network: { delayMs: 20 } });
      const asked = cluster.request('c1', 'add');
      await cluster.runUntil(() => asked.answered, { withinMs: 1000, what: 'the client is told' });
    };

    test('passes if the code gets there with a running clock, and names the property that it could not judge', async () => {
      const patient = subjectOf({ client: Patient, server: Counter });
      const { explored } = await testOf(explore, told).run(patient, { seed: 1, runs: 1 });
      expect(explored).toMatchObject({ neverMet: 'the client is told' });
    });

    test('fails if the code does not get there with a running clock either', async () => {
      class Deaf extends Node<Message> {}
      const deaf = subjectOf({ client: Client, server: Deaf });
      const { violation } = await failureOf(testOf(explore, told), deaf);
      expect(violation.sentence).toBe('this happened in no run: the client is told');
      const [result] = await runTests({ tests: [testOf(explore, told)], subject: deaf });
      expect(result?.failure?.text).not.toContain('at most once');
    });
  });

  test('blames the code for a handler that throws, and names the event', async () => {
    class Fragile extends Counter {
      protected override isNew(id: string): boolean {
        if (this.done.has(id)) throw new Error('twice!');
        return true;
      }
    }
    const { violation } = await failureOf(testOf(), subjectOf({ client: Client, server: Fragile }));
    expect(violation).toMatchObject({ kind: 'code', node: 's1', handler: 'onMessage' });
    expect(violation.sentence).toContain('twice!');
  });

  test('blames the code for what cannot be explored', async () => {
    class Dicing extends Counter {
      override onStart(): void {
        this.count = this.random.integer(0, 5);
      }
    }
    const { violation } = await failureOf(testOf(), subjectOf({ client: Client, server: Dicing }));
    expect(violation.sentence).toContain('s1 draws a random number');
  });

  test('replays a failure from its trace', async () => {
    const lab = testOf();
    const failure = await failureOf(lab, wrong);
    const recorded = await recordFailure(lab, wrong, failure, { seed: 1 });
    const trace = recorded?.text ?? '';
    expect(trace).toContain('"again":true');
    expect(await replay(trace, wrong, { tests: [lab] })).toMatchObject({
      kind: 'same',
      violation: { sentence: 'it was added twice' },
    });
  });
});

test('of several rules, a failure names the broken one, with its own advice', async () => {
  const properties = [
    { kind: 'always', name: 'another rule', holds: () => true } as const,
    ...explore.properties.map((one) => ({ ...one, advice: `advice on: ${one.name}` })),
  ];
  const subject = subjectOf({ client: Client, server: Forgetful });
  const { violation } = await failureOf(testOf({ ...explore, properties }), subject);
  expect(violation).toMatchObject({ rule: 'added once', advice: 'advice on: added once' });
});

test('a rule that throws is an error of the test, as in an example', async () => {
  const properties = [{ kind: 'always', name: 'reads', holds: () => JSON.parse('{') } as const];
  const subject = subjectOf({ client: Client, server: Counter });
  const { violation } = await failureOf(testOf({ ...explore, properties }), subject);
  expect(violation).toMatchObject({
    kind: 'test-error',
    stack: expect.stringContaining('exploration.test'),
  });
});
