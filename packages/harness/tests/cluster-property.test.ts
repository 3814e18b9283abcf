import fc from 'fast-check';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  crashes,
  LabFailure,
  linkFaults,
  oneWayCuts,
  partitions,
  runTests,
  scene,
  subjectOf,
  type LabTest,
  type Subject,
} from '../src/index.ts';
import { adding, atMostOnce } from './at-most-once.ts';
import {
  Client,
  counter,
  ForgetfulServer,
  OneShotClient,
  Server,
  type Counter,
} from './counter.ts';

const right = subjectOf(counter);
const forgetful = subjectOf({ client: Client, server: ForgetfulServer });

const underPartitions = scene<Counter>({
  nodes: { client: [1, 3], server: 1 },
  workload: adding,
  operations: [1, 12],
  withinMs: 1000,
  faults: [partitions()],
});

describe('a cluster property', () => {
  test('passes right code, and counts the runs that met each need', async () => {
    const report = await atMostOnce().run(right, { seed: 1, runs: 50 });
    expect(report.runs).toBe(50);
    expect(report.marks?.['a message met a cut link']).toBeGreaterThan(5);
  });

  test('shrinks a failure to one partition and one operation', async () => {
    for (const seed of [1, 3, 5, 6, 7]) {
      const { counterexample } = await failureOf(
        atMostOnce({ scene: underPartitions }),
        forgetful,
        seed,
      );
      expect(counterexample?.scene.faults).toEqual([
        expect.objectContaining({ kind: 'partition' }),
      ]);
      expect(counterexample?.scene.operations).toHaveLength(1);
      expect(Object.keys(counterexample?.scene.nodes ?? {})).toEqual(['c1', 's1']);
    }
  });

  test('shrinks to the same case on a busy machine', async () => {
    const property = atMostOnce({ scene: underPartitions });
    const idle = await failureOf(property, forgetful, 3);
    let nowMs = performance.now();
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 50));
    onTestFinished(() => clock.mockRestore());
    const busy = await failureOf(property, forgetful, 3);
    expect(busy.counterexample).toEqual(idle.counterexample);
  });

  test('shrinks to the same case while other threads run tests', async () => {
    const property = atMostOnce({ scene: underPartitions });
    const alone = await failureOf(property, forgetful, 3);
    let user = process.cpuUsage().user;
    const usage = vi.spyOn(process, 'cpuUsage');
    usage.mockImplementation(() => ({ user: (user += 20e6), system: 0 }));
    onTestFinished(() => usage.mockRestore());
    const beside = await failureOf(property, forgetful, 3);
    expect(beside.counterexample).toEqual(alone.counterexample);
  });

  test('shrinks a stall as far as a broken law', async () => {
    const oneShot = subjectOf({ client: OneShotClient, server: Server });
    const { violation, counterexample } = await failureOf(
      atMostOnce({ scene: underPartitions }),
      oneShot,
      5,
    );
    expect(violation.kind).toBe('stalled');
    expect(counterexample?.scene.operations).toHaveLength(1);
    expect(counterexample?.scene.faults).toHaveLength(1);
  });

  test('shrinks to no fault if the code fails without one', async () => {
    class Doubling extends Server {
      override onMessage(client: string, message: Parameters<Server['onMessage']>[1]): void {
        const { request } = message;
        this.output('added', { client, request, value: 1 });
        this.output('added', { client, request, value: 2 });
      }
    }
    const subject = subjectOf({ client: Client, server: Doubling });
    const { counterexample } = await failureOf(atMostOnce(), subject, 1);
    expect(counterexample?.scene.faults).toEqual([]);
  });

  test('reports a seed and a path that reproduce the counterexample', async () => {
    const { counterexample } = await failureOf(
      atMostOnce({ scene: underPartitions }),
      forgetful,
      7,
    );
    const { seed = 0, path } = counterexample ?? {};
    const [again] = fc.sample(underPartitions.cases, { seed, path, numRuns: 1 });
    expect(again).toEqual(counterexample?.scene);
  });

  test('counts the drawn cases of a failure as its runs, and not those that shrank it', async () => {
    const tests = [atMostOnce({ scene: underPartitions })];
    const [result] = await runTests({ tests, subject: forgetful, seed: 7 });
    expect(result?.failure?.counterexample?.shrinks).toBeGreaterThan(0);
    expect(result?.runs).toBe(result?.failure?.counterexample?.run);
  });

  test('runs a single case, given as data, to the same violation', async () => {
    const property = atMostOnce({ scene: underPartitions });
    const { counterexample, violation } = await failureOf(property, forgetful, 7);
    const onPaper: unknown = JSON.parse(JSON.stringify(counterexample?.scene));
    const again = await property
      .run(forgetful, { seed: 99, runs: 1, case: onPaper })
      .catch((thrown: unknown) => thrown);
    expect((again as LabFailure).violation).toEqual(violation);
  });

  test('has the same fingerprint for the same seed, in a hundred seeds', async () => {
    const property = atMostOnce({ needs: [] });
    const fingerprints = new Set<string>();
    for (let seed = 0; seed < 100; seed++) {
      const [once, twice] = [
        await property.run(right, { seed, runs: 3 }),
        await property.run(right, { seed, runs: 3 }),
      ];
      expect(twice.fingerprint).toBe(once.fingerprint);
      fingerprints.add(once.fingerprint);
    }
    expect(fingerprints.size).toBe(100);
  });

  test('fails as vacuous if no run met a need', async () => {
    const property = atMostOnce({
      needs: [{ mark: 'the moon was full', when: () => false }],
    });
    const { violation } = await failureOf(property, right, 1);
    expect(violation).toMatchObject({ kind: 'vacuous', mark: 'the moon was full', runs: 1600 });
  });

  test('draws more cases before it calls a need unmet', async () => {
    let cases = 0;
    const property = atMostOnce({
      needs: [{ mark: 'the 150th case', when: () => (cases += 1) >= 150 }],
    });
    const report = await property.run(right, { seed: 1, runs: 20 });
    expect([report.runs, cases]).toEqual([150, 150]);
  });

  test('heals the network, restarts nodes that are down, and then checks liveness', async () => {
    const property = atMostOnce({
      scene: scene({
        nodes: { client: 1, server: 1 },
        workload: adding,
        operations: [1, 3],
        withinMs: 500,
        faults: [partitions(), crashes({ roles: ['server'] })],
      }),
      invariants: [],
      needs: [
        {
          mark: 'the server was down',
          when: ({ acts }) => acts.some((act) => act.kind === 'crashed' && act.node === 's1'),
        },
      ],
    });
    await property.run(right, { seed: 1, runs: 100 });
    const { violation } = await failureOf(
      property,
      subjectOf({ client: OneShotClient, server: Server }),
      1,
    );
    expect(violation).toMatchObject({ kind: 'stalled', goal: 'every request is answered' });
    expect(violation.kind === 'stalled' && violation.waiting.join('\n')).toMatch(
      /r1 \(add\) at c1 has no answer after 1\d\d\d ms/,
    );
  });

  test('does not restart a node that crashed for good', async () => {
    const stopped = atMostOnce({
      scene: scene({
        nodes: { client: 1, server: 1 },
        withinMs: 100,
        faults: [crashes({ recover: false })],
      }),
      liveness: { goal: (cluster) => cluster.nowMs > 150, withinMs: 100, what: 'time passes' },
      check: (cluster, { faults }) => {
        const crashed = new Set(faults.map((fault) => fault.kind === 'crash' && fault.node));
        for (const node of cluster.nodes) {
          cluster.expect(cluster.isUp(node) !== crashed.has(node), `${node} is as it was left`);
        }
      },
      needs: [],
    });
    expect((await stopped.run(right, { seed: 3, runs: 50 })).runs).toBe(50);
  });
});

describe('fault plans', () => {
  test('fault plans name only nodes of their cluster, in the order of time', () => {
    const { cases } = scene<Counter>({
      nodes: { client: [0, 3], clerk: [1, 2], server: 1 },
      workload: adding,
      faults: [
        partitions(),
        oneWayCuts(),
        crashes({ roles: ['server'], afterEffects: 3, disk: ['kept', 'wiped'] }),
        linkFaults({ delayMs: [1, 100], lossProbability: [0, 1] }),
      ],
    });
    for (const { nodes, faults, operations } of fc.sample(cases, { seed: 1, numRuns: 500 })) {
      const names = Object.keys(nodes);
      expect(names.filter((name) => name.startsWith('cl'))).toEqual(
        names.filter((name) => nodes[name] === 'clerk'),
      );
      for (const fault of faults) {
        if (fault.kind === 'crash') expect(fault.node).toBe('s1');
        if (fault.kind === 'partition') expect(fault.groups.flat().sort()).toEqual(names.sort());
      }
      const moments = faults.map((fault) => fault.atMs);
      expect(moments).toEqual(moments.toSorted((a, b) => a - b));
      expect(operations.every(({ node }) => nodes[node] === 'client')).toBe(true);
    }
  });

  test('fault plans are often empty, and often cut the network', () => {
    const plans = fc
      .sample(underPartitions.cases, { seed: 1, numRuns: 200 })
      .map(({ faults }) => faults.length);
    expect(plans.filter((length) => length === 0).length).toBeGreaterThan(10);
    expect(plans.filter((length) => length > 0).length).toBeGreaterThan(100);
  });
});

async function failureOf(labTest: LabTest, subject: Subject, seed: number): Promise<LabFailure> {
  try {
    await labTest.run(subject, { seed, runs: 200 });
  } catch (thrown) {
    if (thrown instanceof LabFailure) return thrown;
    throw thrown;
  }
  throw new Error(`${labTest.id} passed`);
}
