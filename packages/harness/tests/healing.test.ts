// The end of a property's case: the faults are over, and then the goal must be reached.
import { Node } from '@netsplit/simulator/node';
import { expect, test } from 'vitest';
import { clusterProperty, crashes, scene, subjectOf, type Cluster } from '../src/index.ts';

class Idle extends Node<never> {}

class StartsOnce extends Node<never> {
  override onStart(): void {
    if (this.disk.read('started') === true) throw new Error('cannot read the disk');
    this.disk.write('started', true);
    this.disk.sync();
  }
}

const effort = { seed: 1, runs: 30 };
const liveness = { goal: () => true, withinMs: 100, what: 'nothing' };
/** These crashes last beyond the healing. */
const longCrashes = crashes({ roles: ['server'], forMs: [5000, 6000] });
const crashed = (cluster: Cluster, node: string): boolean =>
  cluster.faults.some((fault) => fault.kind === 'crash' && fault.node === node);

test('a node that cannot restart fails a property, even if the goal holds without it', async () => {
  const property = clusterProperty({
    title: 'restarts',
    violates: 'a node can restart',
    scene: scene({ nodes: { server: 2 }, faults: [longCrashes] }),
    liveness,
  });
  await expect(property.run(subjectOf({ server: StartsOnce }), effort)).rejects.toThrow(
    'cannot read the disk',
  );
});

test('the healing restarts servers that recover, and leaves clients down that do not', async () => {
  const property = clusterProperty({
    title: 'two kinds of crash',
    violates: 'only crashed clients stay down',
    scene: scene({
      nodes: { server: 1, client: 1 },
      faults: [longCrashes, crashes({ roles: ['client'], recover: false })],
    }),
    liveness,
    check: (cluster) => {
      expect(cluster.isUp('s1')).toBe(true);
      expect(cluster.isUp('c1')).toBe(!crashed(cluster, 'c1'));
    },
    needs: [{ mark: 'both crash', when: (run) => crashed(run, 's1') && crashed(run, 'c1') }],
  });
  const report = await property.run(subjectOf({ server: Idle, client: Idle }), effort);
  expect(report.marks?.['both crash']).toBeGreaterThan(0);
});

test('the time for the goal begins when a slow link has carried its backlog', async () => {
  class Greeter extends Node<string> {
    override onStart(): void {
      this.setTimer('greet', 10);
    }
    override onTimer(): void {
      this.broadcast('x'.repeat(1000));
    }
  }
  const run = (wanted: number) =>
    clusterProperty({
      title: 'greetings',
      violates: 'each greeting arrives',
      scene: scene({ nodes: { server: 2 }, faults: [] }),
      prepare: (cluster) =>
        cluster.inject({
          kind: 'link',
          atMs: 0,
          from: 's1',
          to: 's2',
          bytesPerSecond: 100,
          forMs: 50,
        }),
      liveness: { ...liveness, goal: (cluster) => cluster.delivered().length >= wanted },
    }).run(subjectOf({ server: Greeter }), { seed: 1, runs: 3 });
  await run(2);
  await expect(run(3)).rejects.toThrow(/limit includes \d+ ms for the backlog/);
});
