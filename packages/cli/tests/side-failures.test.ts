import { clusterExploration, labTest, runTests, subjectOf } from '@netsplit/harness';
import { Node } from '@netsplit/simulator/node';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runOneTest } from '../src/commands/test/one-test.ts';
import { emptyLeads, noteLead } from '../src/commands/test/side-failures.ts';
import { asked, typed, typedByHand } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const MORE_TESTS = `import fc from 'fast-check';
import { clusterProperty, requests, scene } from '@netsplit/harness';

tests.push(
  labTest({
    id: 'B2', part: 'B', title: 'many words', reading,
    run: async (subject) => {
      const cluster = subject.cluster({ nodes });
      for (let word = 0; word < 1100; word++) cluster.request('s1', 'hello');
      await cluster.runFor(10);
      const asked = cluster.request('c1', 'hello');
      await cluster.runUntil(() => asked.answered, { withinMs: 500, what: 'the word comes back' });
    },
  }),
  clusterProperty({
    id: 'B3', part: 'B', title: 'any word', reading, violates: 'each word comes back',
    scene: scene({
      nodes: { client: 1, server: 1 },
      workload: requests({ to: 'client', request: fc.string({ minLength: 1 }) }),
      operations: [1, 9], withinMs: 10, faults: [],
    }),
    check: (cluster) => cluster.expect(false, 'no word came back'),
  }),
);
`;

const ENDLESS_RETRIES = `import { Node } from '@netsplit/simulator/node';
export class Server extends Node {}
export class Client extends Node {
  override onRequest() { this.setTimer('again', 100); }
  override onTimer() { this.setTimer('again', 100); }
}`;

/** The starter fails two short examples, a long example and a property. */
function labOfFour(): LoneLab {
  const lab = new LoneLab();
  lab.write('tests/index.ts', lab.read('tests/index.ts') + MORE_TESTS);
  const manifest = JSON.parse(lab.read('lab.json'));
  const [, b1] = manifest.tests;
  manifest.tests.push({ ...b1, id: 'B2' }, { ...b1, id: 'B3', kind: 'property' });
  lab.write('lab.json', JSON.stringify(manifest));
  return lab;
}

const traceOf = (id: string): string => `.netsplit/failures/echo-${id}.trace.ndjson`;
const recorded = (lab: LoneLab): string =>
  ['A1', 'B1', 'B2', 'B3'].filter((id) => lab.has(traceOf(id))).join(' ');
const TEST = ['test', '.', '--jobs', '1', '--seed', '7'];
const reportIn = ({ stdout }: { stdout: string }): string | undefined =>
  /^\w+ failed[^]*/m.exec(stdout)?.[0];

test('a terminal gets the report that a pipe gets, and step records a side failure later', async () => {
  const lab = labOfFour();
  const piped = reportIn(await typed(lab, ...TEST));
  expect(piped).toMatch(/^A1 failed[^]*0 of 4 tests pass/);
  const traces = ['B2', 'B3'].map((id) => [id, lab.read(traceOf(id))] as const);

  expect(reportIn(await typedByHand(lab, ...TEST))).toBe(piped);
  expect(recorded(lab)).toBe('A1 B1');
  for (const [id, trace] of traces) {
    expect((await typed(lab, 'step', id)).stderr).toBe(`${id} has no trace: running it again.\n`);
    expect(lab.read(traceOf(id))).toBe(trace);
  }
  expect((await asked(lab, 'step')).title).toContain('echo-A1');
});

test.each([
  ['--all', 'A1 B1 B2 B3'],
  ['--faults lite', 'A1 B1 B2 B3'],
  ['B2 B3', 'B2 B3'],
  ['B1 B3', 'B1'],
])('with %s, a terminal records %s', async (words, ids) => {
  const lab = labOfFour();
  await typedByHand(lab, ...TEST, ...words.split(' '));
  expect(recorded(lab)).toBe(ids);
});

test('step says that the code has changed since a side failure, and that its test passes', async () => {
  const lab = labOfFour();
  await typedByHand(lab, ...TEST);
  lab.solve();
  expect(await typed(lab, 'step', 'B2')).toMatchObject({
    stderr: expect.stringContaining('on your code as it is now'),
    trouble: { message: 'B2 passes now with seed 7, so there is no failure to show.' },
  });
  expect(await asked(lab, 'replay', 'B3')).toMatchObject({ same: true });
  await typed(lab, 'test', 'B2');
  expect((await typed(lab, 'step', 'B2')).trouble?.message).toContain('passed in its last run');
});

test('after half a minute, a terminal leaves out only the tests after a failure', async () => {
  const lab = labOfFour();
  const { now } = Date;
  const clock = vi
    .spyOn(Date, 'now')
    .mockImplementation(() => now() + (lab.has('.netsplit/progress.json') ? 31_000 : 0));
  onTestFinished(() => clock.mockRestore());
  const slowly = (...words: string[]) => {
    if (lab.has('.netsplit')) lab.remove('.netsplit');
    return typedByHand(lab, ...TEST, ...words);
  };
  const { stdout, exitCode } = await slowly();
  expect(stdout).toMatch(/A1 failed[^]*Not run: 3 of 4 tests, because an earlier test had failed/);
  expect(exitCode).toBe(1);
  expect((await slowly('--runs', '5')).stdout).toContain('0 of 4 tests pass');
  lab.solve();
  expect((await slowly()).stdout).toContain('3 of 4 tests pass');
});

test.each([
  [
    'one run',
    'const cluster = subject.cluster({ nodes, maxEvents: Infinity }); cluster.request("c1", "x"); await cluster.runFor(1e12);',
  ],
  [
    'many runs',
    'for (const end = performance.now() + 60_000; performance.now() < end; ) await subject.cluster({ nodes }).runFor(1);',
  ],
])(
  'after half a minute, a terminal stops a test of %s that comes after a failure',
  async (_, body) => {
    const lab = new LoneLab();
    const slow = `tests[1] = labTest({ id: 'B1', title: 'slow', reading, run: async (subject) => { ${body} } });`;
    lab.write('tests/index.ts', lab.read('tests/index.ts') + slow);
    lab.write('src/index.ts', ENDLESS_RETRIES);
    // B1 begins just before the deadline.
    const startMs = Date.now();
    let failedAtMs: number | undefined;
    const clock = vi.spyOn(Date, 'now').mockImplementation(() => {
      if (!lab.has('.netsplit/progress.json')) return startMs;
      failedAtMs ??= performance.now();
      return startMs + 29_500 + Math.floor(performance.now() - failedAtMs);
    });
    onTestFinished(() => clock.mockRestore());
    expect((await typedByHand(lab, ...TEST)).stdout).toMatch(/A1 failed[^]*Not run: 1 of 2 tests/);
    expect(lab.read('.netsplit/progress.json')).not.toContain('B1');
    expect(recorded(lab)).toBe('A1');
  },
);

/** A search of that many states takes many seconds. */
const MANY_STATES = 1_000_000;

class Counter extends Node<never> {
  ticks = 0;

  override onStart(): void {
    this.setTimer('tick', 1);
  }

  override onTimer(): void {
    this.ticks += 1;
    this.setTimer('tick', 1);
  }
}

test('a search stops after the deadline, also if it began before the earlier failure was known', async () => {
  const about = { title: 'a title', reading: { work: 'waldo-1994', section: '4.3' } };
  const earlier = labTest({
    ...about,
    id: 'A1',
    run: async (subject) => subject.cluster({ nodes: { s1: 'server' } }).expect(false, 'it fails'),
  });
  const subject = subjectOf({ server: Counter });
  const failures = await runTests({ tests: [earlier], subject });
  let states = 0;
  const holds = () => {
    for (const failure of failures) noteLead(leads, failure);
    return ++states > 0;
  };
  const properties = [{ kind: 'always', name: 'the search goes on', holds }] as const;
  const search = clusterExploration({
    ...about,
    id: 'B1',
    violates: 'the rule',
    explore: { nodes: { s1: 'server' }, properties, states: MANY_STATES },
  });
  const leads = emptyLeads([earlier, search]);
  const how = { subject, twice: false };
  expect(await runOneTest(search, how, { leads, deadlineMs: 0 })).toBeUndefined();
  expect(states).toBeLessThan(MANY_STATES);
});
