import { Node } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import {
  invariant,
  labTest,
  replay,
  runTests,
  subjectOf,
  withCrashesBeforeSyncs,
} from '../src/index.ts';
import { reportFailure } from '../src/report/report-failure.ts';

/** Gives out one ticket at each start, with its calls in this order. */
function dispenser(order: string) {
  return class extends Node<never, never, never, { ticket: number; busy: null }> {
    override onStart(): void {
      this.setTimer('give', 5);
    }

    override onTimer(): void {
      const ticket = Number(this.disk.read('last') ?? 0) + 1;
      for (const call of order.split(' ')) {
        if (call === 'write') this.disk.write('last', ticket);
        if (call === 'sync') this.disk.sync();
        if (call === 'give') this.output('ticket', ticket);
        if (call === 'busy') this.output('busy', null);
      }
    }
  };
}

const once = invariant('no ticket is given twice', (report) => {
  const given = new Set<unknown>();
  return (act) => {
    if (act.kind !== 'output' || act.output !== 'ticket') return;
    if (given.has(act.data)) report('a ticket came again');
    given.add(act.data);
  };
});

const example = labTest({
  id: 'A1',
  title: 'tickets differ across a restart',
  reading: { work: 'waldo-1994', section: '§4.3' },
  run: async (subject) => {
    const cluster = subject.cluster({
      nodes: { s1: 'server' },
      invariants: [once],
      faults: [{ kind: 'crash', atMs: 8, node: 's1', forMs: 1 }],
    });
    await cluster.runFor(20);
    cluster.expect(cluster.outputs('ticket').length === 2, 'a ticket is missing');
  },
});

async function failureOf(order: string, scene = withCrashesBeforeSyncs(example)) {
  const subject = subjectOf({ server: dispenser(order) });
  const [result] = await runTests({ tests: [scene], subject });
  return result?.failure;
}

test.each(['write give sync', 'give write sync'])(
  'only the further crash fails "%s"',
  async (order) => {
    expect(await failureOf(order, example)).toBeUndefined();
    const failure = await failureOf(order);
    expect(failure?.text).toMatch(/without the crash of s1 inside (#\d+)[^]*\1 .*was not synced/);
    expect(failure?.lost).toBeUndefined();
  },
);

test.each(['write sync give', 'busy write sync give'])('"%s" passes', async (order) => {
  expect(await failureOf(order)).toBeUndefined();
});

test('a failure of the example itself keeps its report', async () => {
  const plain = await failureOf('write give', example);
  expect(plain?.text).toContain('a ticket came again');
  expect((await failureOf('write give'))?.text).toBe(plain?.text);
});

test('a late sync is not blamed if a crash after the handler does the same harm', async () => {
  /** Repeats its last ticket after two restarts. The example has only one. */
  class Forgetful extends dispenser('busy write sync give') {
    override onStart(): void {
      const starts = Number(this.disk.read('starts') ?? 0) + 1;
      this.disk.write('starts', starts);
      if (starts === 3) this.disk.write('last', 0);
      this.disk.sync();
      this.setTimer('give', starts === 2 ? 1 : 5);
    }
  }
  const scene = withCrashesBeforeSyncs(example);
  const subject = subjectOf({ server: Forgetful });
  expect((await runTests({ tests: [example], subject }))[0]?.status).toBe('passed');
  const [result] = await runTests({ tests: [scene], subject });
  expect(result?.failure?.text).toContain('a ticket came again');
  expect(result?.failure?.advice ?? '').not.toContain('sync first');
});

test('the replay of mended code first differs in the mended handler', async () => {
  const scene = withCrashesBeforeSyncs(example);
  const wrong = subjectOf({ server: dispenser('write give sync') });
  const failure = await scene.run(wrong, { seed: 1, runs: 1 }).catch((thrown) => thrown);
  let trace = '';
  const { text } = await reportFailure(scene, wrong, failure, {
    seed: 1,
    onTrace: (recorded) => (trace = recorded),
  });
  expect(await replay(trace, wrong, { tests: [scene] })).toMatchObject({ kind: 'same' });
  const mended = subjectOf({ server: dispenser('write sync give') });
  expect(await replay(trace, mended, { tests: [scene] })).toMatchObject({
    event: Number(/crash of s1 inside #(\d+)/.exec(text)?.[1]),
    field: expect.stringMatching(/^effects/),
  });
});
