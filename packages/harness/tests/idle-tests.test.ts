// A test of one's own may pass although its runs never got to its subject. It then gets a warning.
import type { ClusterAction, ClusterState } from '@netsplit/explorer';
import { Node, type NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  type Cluster,
  clusterExploration,
  clusterProperty,
  labTest,
  type LabTest,
  requests,
  runTests,
  scene,
  subjectOf,
} from '../src/index.ts';

class Client extends Node<string, unknown, string> {
  override onRequest(id: string): void {
    this.send('s1', id);
  }
  override onMessage(_from: NodeId, id: string): void {
    this.respond(id, 'done');
  }
}

class Server extends Node<string> {
  override onMessage(from: NodeId, id: string): void {
    this.disk.write('last', id);
    this.send(from, id);
  }
}

const nodes = { c1: 'client', s1: 'server' };

async function outcomeOf(one: LabTest): Promise<{ warnings: string; failure?: string }> {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  warn.mockClear();
  const subject = subjectOf({ client: Client, server: Server });
  const [result] = await runTests({ tests: [one], subject, runs: 30 });
  return { warnings: warn.mock.calls.join('\n'), failure: result?.failure?.violation.sentence };
}

const example = (title: string, play: (cluster: Cluster) => unknown) =>
  labTest({
    title,
    run: async (subject) => {
      const cluster = subject.cluster({ nodes });
      cluster.request('c1', 'go', { atMs: 10 });
      await cluster.runFor(1);
      const returned = play(cluster);
      await cluster.runFor(100);
      return returned;
    },
  });

test.each<[string, (cluster: Cluster) => unknown]>([
  [
    'passed although an expectation failed: it is bad',
    (cluster) => expect(() => cluster.expect(false, 'it is bad')).toThrow('it is bad'),
  ],
  ['the crash of s1 never happened', (cluster) => cluster.crash('s1', { afterWrite: 'lats' })],
  [
    'a write of a key that begins with "late"',
    (cluster) => {
      cluster.inject({ kind: 'crash', node: 's1', atMs: 2, forMs: 1 });
      cluster.inject({ kind: 'crash', node: 's1', atMs: 5, afterWrite: 'late' });
    },
  ],
  ['a partition cut no link', (cluster) => cluster.partition(['s1'], [])],
])('an example gets the warning "%s"', async (words, play) => {
  const { warnings, failure } = await outcomeOf(example(words.slice(-9), play));
  expect(failure).toBeUndefined();
  expect(warnings).toContain(words);
});

test('an example whose faults strike gets no warning', async () => {
  const faulty = example('faulty', (cluster) => {
    cluster.crash('s1', { afterWrite: 'last' });
    cluster.partition(['s1'], [], ['c1']);
    cluster.heal();
  });
  expect(await outcomeOf(faulty)).toEqual({ warnings: '' });
});

test.each([
  [{ verdict: 'unknown', bound: 'steps' }, 'the verdict unknown: the checker has used up'],
  [[{ verdict: 'linearizable' }, { verdict: 'not-linearizable' }], 'a list with the verdict not-'],
  [[{ verdict: 'unknown' }], 'a list with the verdict unknown'],
])('an example and a check fail if they return %j', async (returned, words) => {
  expect((await outcomeOf(example('returns', () => returned))).failure).toContain(words);
  expect((await outcomeOf(property('returns', 500, () => returned))).failure).toContain(words);
});

test("an example may return good verdicts, and a verdict of the user's own", async () => {
  for (const returned of [[{ verdict: 'linearizable' }], { verdict: 'guilty' }])
    expect(await outcomeOf(example('returns', () => returned))).toEqual({ warnings: '' });
});

function property(title: string, withinMs: number, check: () => unknown = () => {}): LabTest {
  return clusterProperty({
    title,
    violates: 'all is well',
    scene: scene({
      nodes: { client: 1, server: 1 },
      network: { delayMs: [20, 50] },
      workload: requests({ to: 'client', request: fc.constant('go') }),
      withinMs,
      faults: [],
    }),
    check,
  });
}

test('a property gets a warning if each run ends before a message arrives', async () => {
  expect((await outcomeOf(property('short', 10))).warnings).toContain(
    'no message arrived in any run of "short"',
  );
  expect(await outcomeOf(property('long', 500))).toEqual({ warnings: '' });
});

test('a property gets no warning for a crash that some case never reaches', async () => {
  const armed = clusterProperty({
    title: 'armed',
    violates: 'all is well',
    scene: scene({
      nodes: { client: 1, server: 1 },
      workload: requests({ to: 'client', request: fc.constant('go') }),
      faults: [],
    }),
    prepare: async (cluster) => cluster.crash('s1', { afterWrite: 'seldom' }),
    check: () => {},
  });
  expect(await outcomeOf(armed)).toEqual({ warnings: '' });
});

test('a property gets a warning if it has nothing to check', async () => {
  const empty = clusterProperty({
    title: 'empty',
    violates: 'all is well',
    scene: scene({ nodes: { server: 1 }, faults: [] }),
  });
  const { warnings } = await outcomeOf(empty);
  expect(warnings).toContain('"empty" has no check, invariants or liveness');
  expect(warnings).toContain('no run of "empty" had a request or a message');
});

const ends = ({ histories }: ClusterState): number =>
  histories['c1']?.filter(({ kind }) => kind === 'end').length ?? 0;
const always = (holds: () => unknown) => ({ properties: [{ kind: 'always', name: 'p', holds }] });
const exploring = (more: object) =>
  clusterExploration({
    id: 'A1',
    title: 'all runs of an idle cluster',
    reading: { work: '', section: '' },
    violates: 'all is well',
    explore: {
      nodes,
      requests: [{ node: 'c1', request: 'go' }],
      ...always(() => true),
      ...more,
    } as never,
  });
const eventually = (holds: (state: ClusterState) => boolean) => ({
  properties: [{ kind: 'eventually', name: 'all are answered', holds }],
});

test.each<[string, object]>([
  ['"all are answered" holds from the start', eventually((state) => ends(state) <= 1)],
  ['allows refuses every request', { allows: ({ kind }: ClusterAction) => kind === 'deliver' }],
  ['allows refuses every delivery', { allows: ({ kind }: ClusterAction) => kind === 'request' }],
  ['nothing can happen after the start', { requests: [] }],
  ['has no properties', { properties: [] }],
])('an exploration gets the warning: %s', async (words, more) => {
  const { warnings, failure } = await outcomeOf(exploring(more));
  expect(failure).toBeUndefined();
  expect(warnings).toContain(words);
});

test('an exploration that reaches its goal, and only forbids a fault, gets no warning', async () => {
  const fair = exploring({
    ...eventually((state) => ends(state) === 1),
    faults: { drops: 1 },
    allows: ({ kind }: ClusterAction) => kind !== 'drop',
  });
  expect(await outcomeOf(fair)).toEqual({ warnings: '' });
});

test.each([
  [undefined, 'returned undefined'],
  [{ verdict: 'linearizable' }, 'returned {verdict: linearizable}'],
])('a report says so if a property of an exploration returns %j', async (returned, words) => {
  expect((await outcomeOf(exploring(always(() => returned)))).failure).toContain(words);
});
