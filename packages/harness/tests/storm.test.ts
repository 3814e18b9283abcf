// A property of one's own code meets storms: many short faults, while requests are under way.
import { type Fault, faultPlanSchema } from '@netsplit/simulator';
import { Node, type NodeId } from '@netsplit/simulator/node';
import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import {
  clusterProperty,
  crashes,
  type FaultArbitrary,
  type LabTest,
  partitions,
  pauses,
  type Protocol,
  requests,
  runTests,
  scene,
  type SceneSpec,
  subjectOf,
  swarm,
  type TestRun,
} from '../src/index.ts';

type Spec = Parameters<typeof clusterProperty>[0];

const workload = requests({ to: 'writer', request: fc.constant({ kind: 'write' }) });
const SCENE: SceneSpec<Protocol> = { nodes: { writer: 1, store: 3 }, workload };

/** Answers a request when all stores have confirmed it. */
class Writer extends Node<string, object, string> {
  confirmed = new Map<string, Set<NodeId>>();

  override onRequest(id: string): void {
    this.confirmed.set(id, new Set());
    this.broadcast(id);
  }

  override onMessage(from: NodeId, id: string): void {
    if (this.confirmed.get(id)?.add(from).size !== 3) return;
    this.confirmed.delete(id);
    this.respond(id, id);
  }
}

const storeThat = (syncs: boolean) =>
  class Store extends Node<string, never, never, { has: string }> {
    override onStart(): void {
      this.output('has', this.disk.keys().join());
    }

    override onMessage(from: NodeId, id: string): void {
      this.disk.write(id, true);
      if (syncs) this.disk.sync();
      this.output('has', this.disk.keys().join());
      this.send(from, id);
    }
  };

const durable = (more: Partial<Spec> = {}): LabTest =>
  clusterProperty({
    title: 'a confirmed write is on some disk',
    violates: 'durability',
    scene: scene(SCENE),
    check(cluster) {
      const latest = new Map(cluster.outputs('has').map(({ node, data }) => [node, String(data)]));
      const kept = [...latest.values()].flatMap((ids) => ids.split(','));
      return cluster.operations.every(({ id, answered }) => !answered || kept.includes(id));
    },
    ...more,
  });

async function run(one: LabTest, syncs: boolean, how: Partial<TestRun> = {}) {
  const subject = subjectOf({ writer: Writer, store: storeThat(syncs) });
  const [result] = await runTests({ tests: [one], subject, twice: false, ...how });
  return result;
}

function stormsOf(overlay: Partial<SceneSpec<Protocol>>) {
  return fc.sample(scene({ ...SCENE, ...overlay }).casesUnder('storm'), { seed: 1, numRuns: 200 });
}

const faultsOf = (overlay: Partial<SceneSpec<Protocol>>): Fault[] =>
  stormsOf(overlay).flatMap(({ faults }) => faults);

test.each([1, 2, 3, 4, 5])(
  'seed %i finds stores that never sync, and three crashes',
  async (seed) => {
    const result = await run(durable(seed % 2 === 0 ? { id: 'mine' } : {}), false, { seed });
    expect(result?.failure?.text).toMatch(
      /\(storm \d+ with[^]*requests: [12] [^]*faults: 3 \(\d\d+ before shrinking\)/,
    );
  },
);

test('a storm that exceeds the limit of events fails nothing, and is not counted', async () => {
  using warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const result = await run(durable({ title: 'a short leash', maxEvents: 250 }), true);
  expect(warn.mock.calls.join()).toMatch(/\d of 100 storms of "a short leash" exceeded the limit/);
  expect(result?.failure?.text).toBeUndefined();
  expect(result?.storms).toBeGreaterThan(10);
  expect(result?.storms).toBeLessThan(100);
});

test('a property or a run that names its set of faults gets no storms', async () => {
  const sets = async (more: Partial<Spec>, how: Partial<TestRun> = {}): Promise<unknown[]> => {
    const seen = new Set<unknown>();
    const check: Spec['check'] = (_, { drawnUnder }) => void seen.add(drawnUnder?.set);
    await run(durable({ ...more, check }), true, { runs: 30, ...how });
    return [...seen];
  };
  expect(await sets({})).toEqual(['simple', 'storm']);
  expect(await sets({ faultSet: 'swarm' })).toEqual(['swarm']);
  expect(await sets({}, { faultSet: 'simple' })).toEqual(['simple']);
});

test('no crash of a storm waits for the requests of check', async () => {
  const check: Spec['check'] = async (cluster) => {
    await cluster.runFor(1000);
    const late = cluster.request('w1', { kind: 'write' });
    await cluster.runUntil(() => late.answered, {
      withinMs: 100,
      what: 'a late write is answered',
    });
  };
  const result = await run(durable({ check }), true, { faultSet: 'storm' });
  expect(result?.failure?.text).toBeUndefined();
});

test('storms follow the usual cases, which stay as they are', async () => {
  const { runs, storms } = (await run(durable(), true, { repeat: 2 })) ?? {};
  expect({ runs, storms }).toEqual({ runs: 200, storms: 200 });
  const early = durable({ check: ({ operations }) => operations.length < 20 });
  const [usual, named] = [await run(early, true), await run(early, true, { faultSet: 'simple' })];
  expect(usual?.failure?.text).toContain('(run ');
  expect(usual?.fingerprint).toBe(named?.fingerprint);
});

test('a checker that gives up on a storm fails nothing', async () => {
  const check: Spec['check'] = (_, { drawnUnder }) =>
    drawnUnder?.set === 'storm' ? { verdict: 'unknown', bound: 'steps' } : undefined;
  expect((await run(durable({ check }), true, { runs: 5 }))?.status).toBe('passed');
});

test('check gets no storm with far more unanswered requests than a usual case had', async () => {
  const most = { simple: 20, storm: 0 };
  const check: Spec['check'] = ({ operations }, { drawnUnder }) => {
    const set = drawnUnder?.set === 'storm' ? 'storm' : 'simple';
    most[set] = Math.max(most[set], operations.filter(({ answered }) => !answered).length);
  };
  const faults = [crashes({ roles: ['store'], forMs: [40, 40] })];
  const busy = scene({ ...SCENE, operations: [1, 60], faults });
  const result = await run(durable({ scene: busy, check }), true, { runs: 40 });
  expect(most.storm).toBeLessThanOrEqual(most.simple);
  expect(result?.storms).toBeLessThan(40);
});

test('without liveness, a pause of a storm lasts as long as it says', async () => {
  const faults = [pauses({ forMs: [5000, 5000] }), crashes({ afterEffects: 2 })];
  const check: Spec['check'] = (cluster, { faults: planned }) =>
    planned.every(
      (pause) =>
        pause.kind !== 'pause' ||
        cluster.faults.every((one) => one.kind !== 'resume' || one.node !== pause.node),
    );
  const property = durable({ scene: scene({ ...SCENE, faults }), check });
  expect((await run(property, true, { runs: 20 }))?.failure?.text).toBeUndefined();
});

test('a storm of a long case delays no message for longer than a usual case may', () => {
  const delays = faultsOf({ withinMs: 60_000 }).flatMap((fault) =>
    fault.kind === 'link' && typeof fault.delayMs === 'object' && 'maxMs' in fault.delayMs
      ? [fault.delayMs.maxMs]
      : [],
  );
  expect(new Set(delays)).toEqual(new Set([1000]));
});

test.each([1, 2, 3, 4, 5])(
  'with seed %i, bad links shrink to the one that matters',
  async (seed) => {
    const check: Spec['check'] = (_, { faults }) =>
      !faults.some((fault) => fault.kind === 'link' && fault.from === 'w1' && fault.to === 's1');
    const wide = scene({ nodes: { writer: 1, store: 7 } });
    const result = await run(durable({ scene: wide, check }), true, { seed, faultSet: 'storm' });
    expect(result?.failure?.text).toContain('faults: 1 (');
  },
);

test('the faults of a storm are valid, and begin within the case', () => {
  for (const withinMs of [100, 2000, 60_001]) {
    const faults = faultPlanSchema.parse(faultsOf({ withinMs }));
    expect(faults.length).toBeGreaterThan(5000);
    expect(faults.filter(({ atMs }) => !Number.isInteger(atMs) || atMs > withinMs)).toEqual([]);
  }
});

test('a storm has no kind of fault that the swarm excepts', () => {
  const except = ['crash', 'loss', 'partition', 'one-way cut', 'pause', 'delay'] as const;
  const faults = faultsOf({ faults: swarm({ except }) });
  expect(new Set(faults.map(({ kind }) => kind))).toEqual(new Set(['hold', 'link']));
  expect(faults.filter((fault) => 'lossProbability' in fault || 'delayMs' in fault)).toEqual([]);
});

test('a storm of listed faults keeps their roles and durations', () => {
  const listed = [crashes({ roles: ['store'], forMs: [7, 7] }), partitions({ forMs: [9, 9] })];
  const seen = faultsOf({ faults: listed }).map((fault) =>
    [fault.kind, 'node' in fault ? fault.node[0] : '', 'forMs' in fault && fault.forMs].join(),
  );
  expect(new Set(seen)).toEqual(new Set(['crash,s,7', 'partition,,9']));
});

test('a storm multiplies neither lasting losses nor a generator of the user, and keeps maxFaults', () => {
  const own: FaultArbitrary = { ...crashes(), isRepeatable: undefined };
  const most = (overlay: Partial<SceneSpec<Protocol>>): number =>
    Math.max(...stormsOf(overlay).map(({ faults }) => faults.length));
  expect(most({ faults: [crashes({ recover: false }), crashes({ disk: ['wiped'] }), own] })).toBe(
    6,
  );
  expect(most({ faults: [crashes()], maxFaults: 2 })).toBe(2);
});
