// The tests of an engineer's own protocol seldom name their evidence. The report has to find it.
import {
  checkIsolation,
  checkLinearizability,
  historyOfRequests,
  type History,
  register,
} from '@netsplit/checkers';
import { Node } from '@netsplit/simulator/node';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type Cluster,
  clusterExploration,
  clusterProperty,
  type LabTest,
  labTest,
  requests,
  runTests,
  scene,
  subjectOf,
} from '../src/index.ts';

async function reportOf(one: LabTest, Server: new () => Node<never, never, unknown, object>) {
  const [result] = await runTests({ tests: [one], subject: subjectOf({ server: Server }) });
  return result?.failure?.text.replaceAll(/\s+/g, ' ') ?? 'passed';
}

const example = (run: (cluster: Cluster) => Promise<unknown>): LabTest =>
  labTest({
    title: 'a scene',
    run: (subject) => run(subject.cluster({ nodes: { s1: 'server', s2: 'server' } })) as never,
  });

class Forgetful extends Node<never, { readonly value?: number }, unknown> {
  stored = 0;

  override onRequest(id: string, { value }: { readonly value?: number }): void {
    this.stored = value ?? this.stored;
    this.respond(id, null);
  }
}

const checking = (check: (cluster: Cluster) => unknown): LabTest =>
  clusterProperty({
    title: 'a register',
    violates: 'linearizability',
    scene: scene({
      nodes: { server: 1 },
      workload: requests({ to: 'server', request: fc.constant({ kind: 'read' }) }),
      operations: [1, 1],
      faults: [],
    }),
    check,
  });

test('a returned verdict brings its reason, and the report marks its operation', async () => {
  const stale = checking(async (cluster) => {
    for (const request of [
      { kind: 'write', value: 1 },
      { kind: 'read' },
      { kind: 'write', value: 2 },
    ]) {
      cluster.request('s1', request);
      await cluster.runFor(10);
    }
    const history = cluster.operations.map((one, id) => ({
      id,
      process: one.id,
      input: one.request,
      outcome: 'ok',
      output: one.response,
      invokedAt: one.invokedAtMs,
      returnedAt: one.answeredAtMs,
    }));
    return checkLinearizability(history as History, register() as never);
  });
  const report = await reportOf(stale, Forgetful);
  expect(report).toContain(
    'not-linearizable: read → null is not possible while the state is 1. The operation is r3, and the last one before it is r2',
  );
  expect(report).toMatch(/What led there.* as r2.* as r3; answered r3: null$/);
});

test('a returned verdict of isolation names its anomaly, and an unknown one its limit', async () => {
  const steps = [{ kind: 'read', key: 'x', value: [7] }];
  const reader = { id: 1, process: 0, outcome: 'ok', invokedAt: 0, returnedAt: 1, steps };
  const result = checkIsolation([reader] as never, { level: 'serializable' });
  expect(
    await reportOf(
      checking(() => result),
      Forgetful,
    ),
  ).toContain(`violated: ${result.anomalies[0]?.why}`);
  expect(
    await reportOf(
      checking(() => ({ verdict: 'unknown', bound: 'ms' })),
      Forgetful,
    ),
  ).toContain('unknown: the checker has used up its budget (ms)');
});

class Unsynced extends Node<never, string, string> {
  override onStart(): void {
    this.disk.read('order');
  }

  override onRequest(id: string, order: string): void {
    this.disk.write('order', order);
    this.respond(id, 'accepted');
  }
}

test('a report shows the later crash that loses the write behind an answer', async () => {
  const lost = example(async (cluster) => {
    cluster.request('s1', 'tea');
    cluster.inject({ kind: 'crash', node: 's1', atMs: 50, forMs: 10 });
    await cluster.runFor(100);
    cluster.expect(false, 'r1 was accepted and never delivered');
  });
  expect(await reportOf(lost, Unsynced)).toMatch(
    /answered r1: accepted #\d+ 50 ms s1 crashed; the write of order was not synced, and is lost/,
  );
});

test('that crash is also shown if the test finds the loss at another node', async () => {
  const lost = example(async (cluster) => {
    cluster.request('s1', 'green tea');
    cluster.inject({ kind: 'crash', node: 's1', atMs: 50, forMs: 10 });
    cluster.inject({ kind: 'heal', atMs: 70 });
    const later = cluster.request('s2', 'coffee', { atMs: 90 });
    await cluster.runFor(100);
    cluster.expect(false, '#3 accepted an order that s2 lacks', later);
  });
  expect(await reportOf(lost, Unsynced)).toContain('s1 crashed; the write of order');
});

test('a stall names the error that stopped the node which another keeps asking', async () => {
  class Damaged extends Node<string, string> {
    override onStart(): void {
      if (this.id === 's2') this.setTimer('write', 1);
    }

    override onRequest(): void {
      this.onTimer('ask');
    }

    override onTimer(name: string): void {
      if (name === 'write') return this.disk.write('log', []);
      this.send('s2', 'put');
      this.setTimer('ask', 10);
    }
  }
  const stalls = example(async (cluster) => {
    cluster.inject({ kind: 'disk-full', node: 's2', atMs: 0 });
    const asked = cluster.request('s1', 'put', { atMs: 5 });
    await cluster.runUntil(() => asked.answered, { withinMs: 200, what: 'an answer' });
  });
  const report = await reportOf(stalls, Damaged);
  expect(report).toMatch(/s2 is down, because an error of its disk stopped it in #\d+/);
  expect(report).toContain('Catch that DiskError');
});

test('a report shows the last change of the other node that its sentence names', async () => {
  class Holder extends Node<string, string, null, { used: null }> {
    hasLease = false;

    override onStart(): void {
      if (this.id === 's2') this.setTimer('take', 5);
    }

    override onTimer(): void {
      this.hasLease = true;
    }

    override onRequest(): void {
      this.output('used', null);
    }
  }
  const twice = example(async (cluster) => {
    cluster.request('s1', 'use', { atMs: 10 });
    await cluster.runFor(20);
    cluster.expect(false, 's1 used the lease that s2 holds', cluster.outputs('used')[0]);
  });
  expect(await reportOf(twice, Holder as never)).toContain('hasLease false → true');
});

const exploring = (explore: object): LabTest =>
  clusterExploration({
    id: 'E1',
    reading: { work: '', section: '' },
    title: 'all runs',
    violates: 'the rule',
    explore: { nodes: { s1: 'server' }, ...explore } as never,
  });

test('the report of a search says when its clocks advanced', async () => {
  class Lease extends Node<never, string> {
    until = -1;
    grants = 0;

    override onRequest(): void {
      if (this.now() <= this.until) return;
      this.until = this.now() + 50;
      this.grants += 1;
    }
  }
  const once = exploring({
    requests: ['a', 'b'].map((request) => ({ node: 's1', request })),
    ticks: 1,
    tickMs: 100,
    properties: [
      {
        kind: 'always',
        name: 'one grant',
        holds: ({ nodes }: never) => nodes['s1']['fields']['grants'] < 2,
      },
    ],
  });
  expect(await reportOf(once, Lease as never)).toMatch(
    /at #2 s1 is asked a · after #2 all clocks advance by 100 ms · at #3 s1 is asked b/,
  );
});

test('the report of a loop has the step that closes it', async () => {
  class Blinker extends Node<string> {
    isOn = false;

    override onStart(): void {
      this.send('s1', 'on');
    }

    override onMessage(_from: string, message: string): void {
      this.isOn = message === 'on';
      this.send('s1', this.isOn ? 'off' : 'on');
    }
  }
  const ends = exploring({
    properties: [{ kind: 'eventually', name: 'ends', holds: () => false }],
  });
  const report = await reportOf(ends, Blinker);
  expect(report).toContain('all is as it was after step 0 of 2');
  expect(report).toContain('isOn true → false');
});

test('historyOfRequests gives a checker the requests of a test, also those without an answer', async () => {
  const checked = (isCrashed: boolean) =>
    example(async (cluster) => {
      if (isCrashed) cluster.crash('s1');
      cluster.request('s1', { kind: 'write', value: 7 }, { atMs: 1 });
      cluster.request('s2', { kind: 'read' }, { atMs: 2 });
      await cluster.runFor(10);
      return checkLinearizability(historyOfRequests(cluster.operations), register());
    });
  expect(await reportOf(checked(false), Forgetful)).toContain('while the state is 7');
  expect(await reportOf(checked(true), Forgetful)).toBe('passed');
});

/** Takes the lead or answers soon, and then ticks until the end. */
class Ambitious extends Node<
  never,
  { readonly kind: 'read' },
  number,
  { leads: { term: number } }
> {
  ticks = 0;

  override onStart(): void {
    this.setTimer('lead', this.id === 's1' ? 10 : 300);
    this.setTimer('tick', 7);
  }

  override onTimer(name: string): void {
    if (name === 'lead') return this.output('leads', { term: 1 });
    this.ticks += 1;
    this.setTimer('tick', 7);
  }

  override onRequest(id: string): void {
    this.respond(id, 1);
  }
}

const ofAmbitious = (rules: Pick<Parameters<typeof clusterProperty>[0], 'check' | 'invariants'>) =>
  reportOf(
    clusterProperty({
      title: 'one leader',
      violates: 'one leader',
      scene: scene({
        nodes: { server: 2 },
        workload: requests({ to: 'server', request: fc.constant({ kind: 'read' }) }),
        operations: [1, 1],
        faults: [],
      }),
      ...rules,
    }),
    Ambitious,
  );

const BOTH_LEADERS =
  /s1's timer lead fired; output leads .* s2's timer lead fired; output leads \S+ \S+$/;

test('the story of a check ends at the outputs that it has read, and shows both sides', async () => {
  const report = await ofAmbitious({
    check: (cluster) => cluster.expect(cluster.outputs('leads').length < 2, 'two leaders'),
  });
  expect(report.trim()).toMatch(BOTH_LEADERS);
});

test('the story of an invariant shows the earlier output of the same kind', async () => {
  const report = await ofAmbitious({
    invariants: [
      {
        rule: 'one leader',
        watch: (broken, cluster) => () => {
          if (cluster.outputs('leads').length > 1) broken('two leaders');
        },
      },
    ],
  });
  expect(report.trim()).toMatch(BOTH_LEADERS);
});

test('an early output that a check has read does not hide a later answer', async () => {
  const report = await ofAmbitious({
    async check(cluster) {
      const late = cluster.request('s1', { kind: 'read' });
      await cluster.runFor(100);
      cluster.expect(cluster.outputs('leads').length > 0, 'nobody leads');
      return !cluster.operations.includes(late);
    },
  });
  expect(report.trim()).toMatch(/answered r2: 1$/);
});

test('a check that returns false is not taken to have read the operations', async () => {
  const report = await ofAmbitious({
    async check(cluster) {
      cluster.request('s1', { kind: 'read' });
      await cluster.runFor(100);
      return cluster.outputs('leads').length < 2;
    },
  });
  expect(report.trim()).toMatch(BOTH_LEADERS);
});

test('the story of a check that has read the operations ends at the last answer', async () => {
  const report = await ofAmbitious({
    check: ({ operations }) => operations.every(({ response }) => response !== 1),
  });
  expect(report.trim()).toMatch(/answered r1: 1$/);
});
