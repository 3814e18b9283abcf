/// <reference lib="esnext.temporal" />
// A slip in a test of one's own must not let wrong code pass.
import assert from 'node:assert';
import type { ClusterState } from '@netsplit/explorer';
import { Node } from '@netsplit/simulator';
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  type Cluster,
  type LabTest,
  clusterExploration,
  clusterProperty,
  crashes,
  functionProperty,
  invariant,
  labTest,
  linkFaults,
  partitions,
  pauses,
  requests,
  rules,
  runTests,
  scene,
  subjectOf,
  swarm,
} from '../src/index.ts';

class Store extends Node<never, unknown, string> {
  override onRequest(id: string): void {
    this.respond(id, 'stale');
  }
}

const to = (role: string) => requests({ to: role, request: fc.constant('read') });
const sceneWith = (more: object = {}) =>
  scene({ nodes: { store: 1 }, workload: to('store'), operations: [1, 1], faults: [], ...more });
const property = (more: object) =>
  clusterProperty({ title: 'reads', violates: 'reads are fresh', scene: sceneWith(), ...more });
const checking = (check: (cluster: Cluster) => unknown) => ({ check });
const watching = (watch: (report: (why: string) => void) => unknown) => ({
  invariants: [invariant('reads are fresh', watch as never)],
});

const described = { id: 'A1', title: 'reads', reading: { work: '', section: '' } };
const exploring = (more: object) =>
  clusterExploration({
    ...described,
    violates: 'all agree',
    explore: { nodes: { a: 'store', b: 'store' }, ...more } as never,
  });

async function violationOf(one: LabTest, subject = subjectOf({ store: Store })) {
  return (await runTests({ tests: [one], subject }))[0]?.failure?.violation;
}

class Reporter extends Node<never, never, never, { done: { atMs: number } }> {
  override onStart(): void {
    this.output('done', { atMs: this.now() });
  }
}

const exploreReporters = (more: object) =>
  violationOf(
    exploring({
      requests: [{ node: 'a', request: 'read' }],
      properties: [{ kind: 'always', name: 'all agree', holds: () => true }],
      ...more,
    }),
    subjectOf({ store: Reporter }),
  );

async function failureOf(more: object, runs = 2): Promise<string | undefined> {
  const subject = subjectOf({ store: Store });
  const [result] = await runTests({
    tests: [property({ check: () => {}, ...more })],
    subject,
    runs,
  });
  return result?.failure?.text.replaceAll(/\s+/g, ' ');
}

test.each<[string, () => unknown]>([
  ['no option "checks"', () => property({ checks: () => {} })],
  ['"disk"', () => swarm({ also: ['disk' as never] })],
  ['linkFaults() needs options', () => linkFaults(undefined as never)],
  ['swarm() by itself', () => sceneWith({ faults: [swarm()] })],
  ['[0.3, 0.3]', () => sceneWith({ network: { lossProbability: 0.3 } })],
  ['needs "to"', () => requests({ role: 'store', request: fc.constant(1) } as never)],
  ['such as fc.constant', () => requests({ to: 'store', request: 'read' as never })],
  ["write ['grant']", () => rules({ messages: 'grant' as never })],
  ['whole milliseconds', () => sceneWith({ withinMs: 0.5 })],
  ['the same names', () => sceneWith({ nodes: { store: 1, s: 1 } })],
])('a description is refused: %s', (words, describe) => {
  expect(describe).toThrow(words);
});

test.each<[string, object]>([
  ['check returned false', checking(() => false)],
  ['a stale read', checking(() => 'a stale read')],
  ['not-linearizable', checking(() => ({ verdict: 'not-linearizable' }))],
  ['What led there', checking(() => assert.fail('a stale read'))],
  ['got a function', checking((cluster) => cluster.expect((() => false) as never, 'stale'))],
  ['got a promise', checking((cluster) => cluster.expect(Promise.resolve() as never, 'stale'))],
  ['the condition first', checking((cluster) => cluster.expect('stale' as never, false as never))],
  ['returned a promise', watching(() => async () => assert.fail('stale'))],
  ['returned a promise', { liveness: { goal: async () => false, withinMs: 1, what: 'an end' } }],
  ['true or false', { liveness: { goal: () => 'not yet', withinMs: 1, what: 'an end' } }],
  ['returned a promise', { needs: [{ mark: 'a crash', when: async () => false }] }],
  ['an empty list', checking((cluster) => cluster.expect([] as never, 'stale'))],
  ['an empty list', { liveness: { goal: () => [], withinMs: 1, what: 'an end' } }],
  ['an empty list', { needs: [{ mark: 'a crash', when: () => [] }] }],
  ['returned Error: stale', checking(() => new Error('stale'))],
  ['invariant returned Error: stale', watching(() => () => new Error('stale'))],
  ['returned the verdict violated', watching(() => () => ({ verdict: 'violated' }))],
  ['compares no values', checking((cluster) => cluster.expect(2 as never, 99 as never))],
  ['compares no values', checking((cluster) => cluster.expect('a' as never, 'b', 'c' as never))],
  [
    'only a sentence',
    checking((cluster) => cluster.expect(...(['two holders'] as never as [true, '']))),
  ],
  ['a list with false', checking((cluster) => cluster.expect([false] as never, 'stale'))],
  ['returned a function', { liveness: { goal: () => () => false, withinMs: 1, what: 'an end' } }],
  ['the goal is reached', { needs: undefined, liveness: { goal: () => false, withinMs: 1 } }],
  ['two holders The rule', watching((report) => () => report(new Error('two holders') as never))],
  ['this rule is broken', watching((report) => () => report(undefined as never))],
  ['and no condition', watching((report) => () => report(true as never))],
  ['compare it', checking((cluster) => cluster.expect('not-linearizable' as never, 'stale'))],
  ['a list with false', { liveness: { goal: () => [false], withinMs: 1, what: 'an end' } }],
  [
    'compare its verdict',
    { liveness: { goal: () => ({ verdict: 'violated' }), withinMs: 1, what: 'an end' } },
  ],
])('the test fails: %s', async (words, more) => {
  const text = await failureOf(more);
  expect(text).toContain(words);
  expect(text).not.toContain('please report it');
});

test.each<[string, () => unknown]>([
  ['no option "faults"', () => property({ faults: [] })],
  ['no option "requests"', () => sceneWith({ requests: to('store') })],
  ['no option "loss"', () => sceneWith({ network: { loss: [0, 1] } })],
  ['no option "duplicate"', () => linkFaults({ duplicate: [1, 1] } as never)],
  ['no option "insideHandlers"', () => crashes({ insideHandlers: true } as never)],
  ['the role "s1"', () => sceneWith({ workload: to('s1') })],
  ['the role "stores"', () => sceneWith({ faults: [pauses({ roles: ['stores'] })] })],
  ['no role "stores"', () => failureOf(checking((cluster) => cluster.nodesOf('stores')))],
  ['findings that fail no run', () => failureOf(checking(() => ['a stale read']))],
  ['is ignored', () => failureOf(watching(() => () => false))],
  [
    '"as expected" is ignored',
    () =>
      failureOf({
        invariants: [invariant('as expected', () => (expected) => expected === undefined)],
      }),
  ],
  ['"so far" is ignored', () => failureOf({ invariants: [invariant('so far', () => () => true)] })],
  [
    'the result of the test "in a lab" is ignored',
    () =>
      labTest({ title: 'in a lab', run: async () => true }).run(
        { ...subjectOf({ store: Store }), lab: 'leases' },
        { seed: 1, runs: 1 },
      ),
  ],
  ['no "workload"', () => sceneWith({ workload: undefined })],
  [
    'the same mark',
    () => failureOf({ needs: [true, false].map((is) => ({ mark: 'a read', when: () => is })) }),
  ],
  ['had a fault', () => failureOf({ scene: sceneWith({ faults: [partitions()] }) }, 30)],
  [
    'outlives a case',
    () => {
      let reads = 0;
      return failureOf(checking((cluster) => cluster.expect(++reads < 2, 'one read')));
    },
  ],
  [
    'a second copy of Netsplit',
    () =>
      subjectOf({
        store: class {
          setTimer(): void {}
        } as never,
      }),
  ],
  ['labTest() ignores', () => labTest({ title: 'reads', run: async () => {}, check: 1 } as never)],
  ['runTests() ignores', () => runTests({ tests: [], invariants: [] } as never)],
  ['liveness ignores', () => property({ liveness: { goal: () => true, invariants: [] } })],
  ['has no return', () => property({ needs: [{ mark: 'a read', when: () => {} }] })],
  ['changes nothing', () => linkFaults({ forMs: [1, 2] })],
  ['check returned a function', () => failureOf(checking(() => () => false))],
  ['got false', () => failureOf(checking((cluster) => void cluster.need(false, 'stale')))],
  [
    '"in words" is ignored',
    () =>
      failureOf({
        invariants: [
          invariant('in words', (report) => (act) => (act ? 'a stale read' : report(''))),
        ],
      }),
  ],
  [
    'names the message "Grant"',
    () =>
      failureOf(
        { scene: sceneWith({ nodes: { store: 2 }, faults: [rules({ messages: ['Grant'] })] }) },
        30,
      ),
  ],
  [
    'no option "lossProbability"',
    () =>
      subjectOf({ store: Store }).cluster({ nodes: { a: 'store' }, lossProbability: 1 } as never),
  ],
  [
    'no event ran',
    () =>
      violationOf(
        labTest({
          title: 'idle',
          run: async (subject) => void subject.cluster({ nodes: { a: 'store' } }).request('a', 1),
        }),
      ),
  ],
  ['it is called runs', () => runTests({ tests: [], numRuns: 1 } as never)],
  ['no option "workload"', () => exploring({ workload: [], properties: [] })],
  ['no property sees the outputs "done"', () => exploreReporters({ ticks: 0 })],
  ['no node has the output "Done"', () => exploreReporters({ ticks: 0, outputs: ['Done'] })],
  [
    'no node has the output "finished"',
    () => exploreReporters({ ticks: 0, outputs: ['finished'] }),
  ],
  ['a tick takes 1 ms', () => exploreReporters({ ticks: 3, outputs: ['done'] })],
  [
    'insideHandlers has no effect',
    () => exploreReporters({ ticks: 0, outputs: [], faults: { insideHandlers: true } }),
  ],
  [
    'misses no message',
    () =>
      exploreReporters({
        ticks: 0,
        outputs: [],
        network: 'fifo',
        faults: { crashes: 1, restarts: 'at once' },
      }),
  ],
  [
    'splits has no effect',
    () => exploreReporters({ ticks: 0, outputs: [], faults: { splits: 2 } }),
  ],
  ...[
    class Lease extends Store {
      isOver = (): boolean => Date.now() > 0;
    },
    class Expiry extends Store {
      expire = (): unknown => setTimeout(() => {}, 50);
    },
  ].map((Own): [string, () => unknown] => [
    `${Own.name} calls ${Own.name === 'Lease' ? 'Date.now' : 'setTimeout'}`,
    () => subjectOf({ store: class extends Own {} as typeof Store }),
  ]),
  [
    'Stamped calls Temporal.Now.instant',
    () =>
      subjectOf({
        store: class Stamped extends Store {
          stamp = (): unknown => Temporal.Now.instant();
        },
      }),
  ],
  ['the clock stands still', () => exploreReporters({ outputs: ['done'] })],
  [
    'returned "a stale read"',
    () => violationOf(labTest({ title: 'says', run: async () => 'a stale read' })),
  ],
])('a possible slip gets one warning: %s', async (words, slip) => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  await slip();
  expect(warn.mock.calls).toEqual([[expect.stringContaining(words)]]);
});

test('an exploration that says it wants no outputs and no time gets no warning', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  await exploreReporters({ outputs: [], ticks: 0 });
  // Right code never has this output.
  await exploreReporters({ outputs: ['error'], ticks: 0 });
  expect(warn).not.toHaveBeenCalled();
});

test('a check fails if it returns a list with a bad verdict', async () => {
  const verdicts = [{ verdict: 'linearizable' }, { verdict: 'not-linearizable' }];
  expect(await failureOf(checking(() => verdicts))).toContain('the verdict not-linearizable');
});

test('a failure that depends on its case alone gets no warning of shared state', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const fewReads = checking((cluster) => cluster.expect(cluster.operations.length < 9, 'few'));
  const text = await failureOf({ ...fewReads, scene: sceneWith({ operations: [1, 9] }) }, 100);
  expect(text).toContain('few');
  expect(warn).not.toHaveBeenCalled();
});

test('a scene of one fault at most has faults under the set lite', () => {
  const cases = sceneWith({ faults: [pauses()], maxFaults: 1 }).casesUnder('lite');
  const drawn = fc.sample(cases, { seed: 1, numRuns: 50 });
  expect(drawn.some(({ faults }) => faults.length > 0)).toBe(true);
});

test('a check may return an assertion of vitest by the way', async () => {
  expect(await failureOf(checking(() => expect(0).toBe(0)))).toBeUndefined();
});

test('a failed assertion of jest is a finding', async () => {
  const error = Object.assign(new Error('expected 1'), { matcherResult: {} });
  const violation = await violationOf(property(checking(() => Promise.reject(error))));
  expect(violation).toMatchObject({ kind: 'expectation', sentence: 'expected 1' });
});

test('an expectation without a sentence asks for one', async () => {
  const check = (cluster: Cluster) => cluster.expect(false, undefined as never);
  expect(await failureOf({ check })).toContain('give it a sentence');
});

test('fc.pre in a check says how to skip a case', async () => {
  expect(await failureOf(checking(() => fc.pre(false)))).toContain('fc.pre() skips no case here');
});

test('an invariant that reports may return false by the way', async () => {
  const short = watching((report) => (act: unknown) => act === null && report('no act'));
  expect(await failureOf(short)).toBeUndefined();
});

test('a user’s own data may have a field "verdict"', async () => {
  const own = () => ({ verdict: 'commit' });
  const more = { ...watching(() => own), liveness: { goal: own, withinMs: 1, what: 'an end' } };
  expect(await failureOf(more)).toBeUndefined();
});

test('a single case need not meet a need', async () => {
  expect(await failureOf({ needs: [{ mark: 'a crash', when: () => false }] }, 1)).toBeUndefined();
});

test('no runs are no pass', async () => {
  await expect(failureOf({}, Number.NaN)).rejects.toThrow('runs is NaN');
});

test('a goal beyond the limit on messages fails an exhaustive test', async () => {
  class Talker extends Node<number, unknown> {
    override onRequest(): void {
      this.broadcast(1);
    }
  }
  const search = clusterExploration({
    id: 'A1',
    title: 'answers',
    reading: { work: '', section: '' },
    violates: 'an answer comes',
    explore: {
      nodes: { a: 'talker', b: 'talker' },
      requests: [{ node: 'a', request: 1 }],
      messages: 0,
      properties: [{ kind: 'sometimes', name: 'an answer comes', holds: () => false }],
    },
  });
  const [result] = await runTests({ tests: [search], subject: subjectOf({ talker: Talker }) });
  expect(result?.failure?.text).toContain('an answer comes');
});

test('a seed that is no number is refused', async () => {
  await expect(runTests({ tests: [], subject: subjectOf({}), seed: Number.NaN })).rejects.toThrow(
    'seed is NaN',
  );
});

test('a search finds replicas that differ after a message that changes nothing', async () => {
  class Deaf extends Node<number, unknown> {
    value = 0;
    override onRequest(): void {
      this.broadcast((this.value = 1));
    }
    override onMessage(): void {}
  }
  const holds = ({ messages, nodes }: ClusterState) =>
    messages.length > 0 || nodes['a']?.fields['value'] === nodes['b']?.fields['value'];
  const search = exploring({
    requests: [{ node: 'a', request: 1 }],
    properties: [{ kind: 'always', name: 'all agree', holds }],
  });
  expect(await violationOf(search, subjectOf({ store: Deaf }))).toBeDefined();
});

test.each<[string, () => unknown]>([
  ['returns a text', () => 'they differ'],
  ['returns an error', () => new Error('they differ')],
  ['fails an assertion', () => assert.fail('they differ')],
])('a property of functions fails if its check %s', async (_, check) => {
  const one = functionProperty({
    id: 'A1',
    title: 'merges',
    violates: 'a merge commutes',
    cases: fc.nat(),
    told: () => [],
    check,
  });
  expect(await violationOf(one)).toMatchObject({
    kind: 'expectation',
    sentence: expect.stringContaining('they differ'),
  });
});

test('an assertion in an example is a finding, and no mistake of the test', async () => {
  const one = labTest({
    ...described,
    run: async (subject) => {
      await subject.cluster({ nodes: { a: 'store' } }).runFor(1);
      assert.fail('a stale read');
    },
  });
  expect(await violationOf(one)).toMatchObject({ kind: 'expectation', sentence: 'a stale read' });
});

test('shrinking keeps the check that failed', async () => {
  const check = (cluster: Cluster) => {
    cluster.expect(cluster.operations.length > 0, 'nothing was read');
    cluster.expect(cluster.operations.length < 2, 'the second read is stale');
  };
  const text = await failureOf({ scene: sceneWith({ operations: [0, 40] }), check }, 20);
  expect(text).toContain('the second read is stale');
});

test('tests without ids get different ones, which name their traces', async () => {
  const results = await runTests({
    tests: [property({}), property({})],
    subject: subjectOf({ store: Store }),
    runs: 1,
  });
  expect(results.map(({ id }) => id)).toEqual(['property', 'property-2']);
});

test('an example without an id and a reading fails by returning false', async () => {
  const example = labTest({ title: 'reads', run: async () => false });
  expect(await violationOf(example)).toMatchObject({ sentence: 'the test returned false' });
});

test('a seed and a count from the environment count as numbers', async () => {
  const subject = subjectOf({ store: Store });
  const texts = { seed: '7', repeat: '3' } as object;
  expect(await runTests({ tests: [property({})], subject, runs: 1, ...texts })).toMatchObject([
    { seeds: 3 },
  ]);
});

test('a report names a seed from 2³¹ on as it was given', async () => {
  const subject = subjectOf({ store: Store });
  const [result] = await runTests({
    tests: [property(checking(() => false))],
    subject,
    seed: 2 ** 31,
  });
  expect(result?.failure?.text).toContain('with seed 2147483648');
});

test('the kinds of fault are counted over all seeds', async () => {
  const tests = [property({ scene: sceneWith({ faults: [pauses()] }) })];
  const [result] = await runTests({
    tests,
    subject: subjectOf({ store: Store }),
    runs: 2,
    repeat: 3,
  });
  expect(result?.drawn?.kinds).toEqual({ pause: 6 });
});
