import { Node } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { type Cluster, labTest, runTests, subjectOf } from '../src/index.ts';

class Idle extends Node<never> {}

class Greeter extends Node<string> {
  override onStart(): void {
    this.broadcast('hello');
  }

  override onMessage(): void {}
}

test.each([
  [500, true],
  [10, false],
])('a heal at 50 ms ends a link fault of %i ms: %s', async (forMs, isTold) => {
  const failing = labTest({
    id: 'A1',
    title: 'a request is answered',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'idle', n2: 'idle' } });
      cluster.inject({ kind: 'link', atMs: 0, from: 'n1', to: 'n2', delayMs: 9, forMs });
      cluster.inject({ kind: 'heal', atMs: 50 });
      const asked = cluster.request('n1', 'hello', { atMs: 60 });
      await cluster.runUntil(() => asked.answered, { withinMs: 100, what: 'n1 answers' });
    },
  });
  const [result] = await runTests({ tests: [failing], subject: subjectOf({ idle: Idle }) });
  expect(result?.failure?.text).toContain('the link from n1 to n2');
  expect(result?.failure?.text.includes('the network heals')).toBe(isTold);
});

test('a script shows the values in the steps of a request', async () => {
  const failing = labTest({
    id: 'A1',
    title: 'a request is answered',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'idle' } });
      const asked = cluster.request('n1', { kind: 'do', steps: [{ kind: 'read', key: 'x' }] });
      await cluster.runUntil(() => asked.answered, { withinMs: 100, what: 'n1 answers' });
    },
  });
  const [result] = await runTests({ tests: [failing], subject: subjectOf({ idle: Idle }) });
  expect(result?.failure?.script).toEqual(['at 0 ms n1 is asked do(steps [read(key x)])']);
});

test('a fault that comes again and again takes one line', async () => {
  const failing = labTest({
    id: 'A1',
    title: 'a request is answered',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'idle', n2: 'idle' } });
      for (const atMs of [10, 20, 30, 40, 50]) {
        cluster.inject({ kind: 'link', atMs, from: 'n1', to: 'n2', delayMs: 9, forMs: 5 });
      }
      await cluster.runUntil(() => false, { withinMs: 100, what: 'n1 is done' });
    },
  });
  const [result] = await runTests({ tests: [failing], subject: subjectOf({ idle: Idle }) });
  expect(result?.failure?.script).toEqual([
    expect.stringMatching(/^from 10 to 50 ms .*, 5 times$/),
  ]);
});

async function scriptOf(
  play: (cluster: Cluster) => Promise<void>,
  names = ['n1', 'n2', 'n3'],
  idle: typeof Idle | typeof Greeter = Idle,
): Promise<unknown> {
  const failing = labTest({
    id: 'A1',
    title: 'the scene ends well',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({
        nodes: Object.fromEntries(names.map((name) => [name, 'idle'])),
      });
      await play(cluster);
      await cluster.runUntil(() => false, { withinMs: 100, what: 'it ends' });
    },
  });
  const [result] = await runTests({ tests: [failing], subject: subjectOf({ idle }) });
  return result?.failure?.script;
}

test('a script says which clocks run, and not each step that stops or starts one', async () => {
  const script = await scriptOf(async (cluster) => {
    for (const stopped of [['n1', 'n2', 'n3'], ['n1', 'n3'], ['n1'], []]) {
      for (const node of cluster.nodes) cluster.resume(node);
      for (const node of stopped)
        cluster.inject({ kind: 'clock', atMs: cluster.nowMs, node, frozen: true });
      await cluster.runFor(10);
    }
    cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: 'n2' });
    await cluster.runFor(10);
    cluster.resume('n2');
  });
  expect(script).toEqual([
    'at 0 ms all clocks stand still',
    'at 10 ms only the clock of n2 runs',
    'at 20 ms only the clock of n1 stands still',
    'at 30 ms all clocks run again',
    'at 40 ms n2 is paused, until it resumes',
    'at 50 ms n2 resumes',
  ]);
});

test('a script names the links that work, if that is shorter', async () => {
  const script = await scriptOf(async (cluster) => {
    cluster.cutOneWay('n1', 'n3');
    cluster.cutOneWay('n2', 'n3');
    cluster.cutOneWay('n3', 'n2');
  });
  expect(script).toEqual(['at 0 ms messages pass only between n1 and n2, and from n3 to n1']);
});

test('a long script keeps the requests for the key of the failure', async () => {
  const failing = labTest({
    id: 'A1',
    title: 'each key is kept',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'idle' } });
      cluster.request('n1', { kind: 'join', copies: 3 });
      for (let at = 10; at < 40; at++) {
        cluster.request('n1', { kind: 'put', key: `k${at}` }, { atMs: 2 * at });
        cluster.request('n1', { kind: 'get', key: `k${at}` }, { atMs: 2 * at + 1 });
      }
      await cluster.runFor(100);
      cluster.expect(false, 'k25 is lost');
    },
  });
  const [result] = await runTests({ tests: [failing], subject: subjectOf({ idle: Idle }) });
  expect(result?.failure?.text.match(/(?<=· ).*/g)).toEqual([
    'at 0 ms n1 is asked join(copies 3)',
    'at 50 ms n1 is asked put(key k25)',
    'at 51 ms n1 is asked get(key k25)',
    '… and among these steps, 58 with requests for other keys',
  ]);
});

test('a script folds similar rules, and senders with the same cut link', async () => {
  const script = await scriptOf(async (cluster) => {
    for (const from of ['n1', 'n2']) cluster.cutOneWay(from, 'n3');
    for (let nth = 1; nth <= 12; nth++)
      cluster.inject({ kind: 'rule', atMs: 0, to: 'n1', nth, verdict: 'delay', byMs: 10 * nth });
  });
  expect(script).toEqual([
    'at 0 ms nothing gets from n1 and n2 to n3',
    'at 0 ms 12 similar rules begin. The first: the 1st message to n1 takes 10 ms longer, until it heals. The last: the 12th message to n1 takes 120 ms longer, until it heals',
  ]);
});

test('a new cut stands after the healing of its moment, and has one clause for both directions', async () => {
  const script = await scriptOf(
    async (cluster) => {
      cluster.inject({ kind: 'hold', atMs: 0, links: [['n1', 'n2']], forMs: 20.1 + 0.1 });
      await cluster.runFor(10);
      cluster.heal();
      cluster.inject({
        kind: 'cut',
        atMs: 10,
        links: ['n2', 'n3'].flatMap(
          (node) =>
            [
              ['n1', node],
              [node, 'n1'],
            ] as const,
        ),
      });
    },
    ['n1', 'n2', 'n3', 'n4'],
  );
  expect(script).toEqual([
    'at 0 ms messages from n1 to n2 have to wait, for 20.2 ms',
    'at 10 ms the network heals, which ends its faults above',
    'at 10 ms n1 is cut off from n2 and n3',
  ]);
});

test('a script keeps the order of the steps of one moment', async () => {
  const script = await scriptOf(async (cluster) => {
    cluster.partition(['n1'], ['n2', 'n3']);
    for (const word of ['undo', 'plan', 'undo']) cluster.request('n1', word);
    await cluster.runFor(0);
    cluster.heal();
    cluster.crash('n2');
    cluster.crash('n2');
  });
  const steps = [
    'n1 alone',
    'n1 is asked undo',
    'n1 is asked plan',
    'n1 is asked undo',
    'all reach each other again',
    'n2 crashes',
  ];
  expect(script).toEqual(steps.map((step) => `at 0 ms ${step}`));
});

test('a script names a cut again that is renewed after a healing', async () => {
  const script = await scriptOf(async (cluster) => {
    cluster.inject({ kind: 'hold', atMs: 0, links: [['n2', 'n3']] });
    cluster.partition(['n1'], ['n2', 'n3']);
    await cluster.runFor(10);
    cluster.heal();
    cluster.partition(['n1'], ['n2', 'n3']);
  });
  expect(script).toContain('at 10 ms n1 alone');
});

test('a script names the node in the middle of a star', async () => {
  const names = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];
  const script = await scriptOf(async (cluster) => {
    const others = names.filter((name) => name !== 'n3');
    cluster.inject({ kind: 'partition', atMs: 0, groups: others.map((name) => [name]) });
    cluster.inject({ kind: 'partition', atMs: 0, groups: [['n3'], ['n6']] });
  }, names);
  expect(script).toEqual(['at 0 ms messages pass only between n3 and each of n1, n2, n4 and n5']);
});

test('a script leaves out the restart of a node that is up', async () => {
  const script = await scriptOf(async (cluster) => {
    cluster.inject({ kind: 'crash', atMs: 1, node: 'n1' });
    for (const node of ['n1', 'n2']) cluster.inject({ kind: 'restart', atMs: 5, node });
  });
  expect(script).toEqual(['at 1 ms n1 crashes', 'at 5 ms n1 restarts']);
});

test('a long script shows two rounds of a loop, and all steps between its loops', async () => {
  const failing = labTest({
    id: 'A1',
    title: 'the scene ends well',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'idle', n2: 'idle' } });
      for (let atMs = 0; atMs < 60; atMs++) {
        cluster.request('n1', { kind: 'add', amount: atMs }, { atMs });
        cluster.request('n2', { kind: 'read' }, { atMs });
      }
      cluster.request('n1', { kind: 'clear' }, { atMs: 30.5 });
      await cluster.runUntil(() => false, { withinMs: 100, what: 'it ends' });
    },
  });
  const [result] = await runTests({ tests: [failing], subject: subjectOf({ idle: Idle }) });
  expect(result?.failure?.text.match(/(?<=· )(at |… \d).*/g)?.slice(0, 6)).toEqual([
    'at 0 ms n1 is asked add(amount 0)',
    'at 0 ms n2 is asked read',
    '… 58 more steps like the 2 above',
    'at 30 ms n1 is asked add(amount 30)',
    'at 30 ms n2 is asked read',
    'at 30.5 ms n1 is asked clear',
  ]);
});

test('a script says that an earlier cut has ended when another takes its place', async () => {
  const script = await scriptOf(
    async (cluster) => {
      cluster.inject({ kind: 'partition', atMs: 0, groups: [['n1'], ['n2', 'n3']], forMs: 5 });
      cluster.inject({ kind: 'cut', atMs: 5, links: [['n2', 'n3']] });
    },
    ['n1', 'n2', 'n3'],
  );
  expect(script).toEqual([
    'at 0 ms n1 alone',
    'at 5 ms nothing gets from n2 to n3; no other link is cut',
  ]);
});

test('a script lists a crash before a cut that follows it in the same moment', async () => {
  const script = await scriptOf(async (cluster) => {
    await cluster.runFor(5);
    cluster.crash('n2');
    cluster.restart('n2');
    cluster.partition(['n1'], ['n2', 'n3']);
  });
  expect(script).toEqual(['at 5 ms n2 crashes', 'at 5 ms n2 restarts', 'at 5 ms n1 alone']);
});

const APART = 'every node alone';
const HEALED = 'all reach each other again';
const RESTART = ['n1 crashes', 'n1 restarts'];

// A cut drops a message when it arrives, not when it is sent.
test.each([
  ['a cut that drops a message', 0, false, [APART, ...RESTART, HEALED]],
  ['no cut that ends before the message arrives', 9, false, RESTART],
  ['a healing that lets a message pass', 0, true, [HEALED, ...RESTART, APART]],
])('within one instant, a script lists %s', async (_, delayMs, isCutAtFirst, steps) => {
  const script = await scriptOf(
    async (cluster) => {
      const setLinks = (isCut: boolean) =>
        isCut ? cluster.partition(['n1'], ['n2']) : cluster.heal();
      if (isCutAtFirst) setLinks(true);
      await cluster.runFor(50);
      setLinks(!isCutAtFirst);
      cluster.inject({ kind: 'link', atMs: 50, from: 'n1', to: 'n2', delayMs });
      cluster.crash('n1');
      cluster.restart('n1');
      await cluster.runFor(0);
      setLinks(isCutAtFirst);
    },
    ['n1', 'n2'],
    Greeter,
  );
  const told = (script as string[]).filter((line) => /^at 50 ms (?!the (link|network))/.test(line));
  expect(told).toEqual(steps.map((step) => `at 50 ms ${step}`));
});
