import { createHash } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { hostNode, Node, type NodeId } from '@netsplit/simulator';
import { describe, expect, test } from 'vitest';
import { paxos } from '../clusters/paxos.ts';
import { clusterSearch, type ExploredCluster, type SearchOptions } from '../src/index.ts';

/** Passes numbers on. It uses a timer, the clock, a random draw and the disk. */
class Relay extends Node<number, never, never, { got: number }> {
  last = 0;

  override onStart(): void {
    this.last = (this.disk.read('last') as number | undefined) ?? 0;
    this.setTimer('send', 10);
  }

  override onTimer(): void {
    this.broadcast(this.random.chance(0.5) ? 1 : 2 + this.now());
  }

  override onMessage(from: NodeId, number: number): void {
    this.last = number;
    this.disk.write('last', number);
    this.disk.sync();
    if (number === 1) this.send(from, 0);
    else this.output('got', number);
  }
}

const relays = (options: Partial<ExploredCluster>): ExploredCluster => ({
  nodes: ['n1', 'n2', 'n3'].map((id) => ({ id, create: (context) => hostNode(Relay, context) })),
  draws: [0, 0.5],
  outputs: ['got'],
  properties: [],
  ...options,
});

/** The result of a search, and a digest of its states in their order. */
async function searched(cluster: ExploredCluster, options: SearchOptions) {
  const order = createHash('sha1');
  let reached = 0;
  const properties: ExploredCluster['properties'] = [
    ...cluster.properties,
    {
      kind: 'sometimes',
      name: 'a late state',
      holds({ nodes, messages }) {
        if (++reached % 7 === 0) order.update(JSON.stringify([nodes, messages]));
        return reached === STATES - 1;
      },
    },
  ];
  const search = clusterSearch({ ...cluster, properties }, { states: STATES, ...options });
  let pauseAt = options.secondThreadAfter ?? Infinity;
  while (search.advance(0)) {
    // On a busy machine, the search would be over before the thread has started.
    if (search.progress.distinct < pauseAt) continue;
    pauseAt = search.result().expandedAhead === undefined ? pauseAt + 500 : Infinity;
    await setTimeout(200);
  }
  const { ms: _ms, bytes: _bytes, expandedAhead, ...result } = search.result();
  return { expandedAhead, same: { ...result, order: order.digest('hex') } };
}

const STATES = 30_000;
const partitions = [[['n1'], ['n2', 'n3']]];

describe('a search with two threads finds the same states in the same order', () => {
  test.each<[string, ExploredCluster]>([
    ['with operations of clients', paxos({ servers: 3, clients: 3 })],
    [
      'with losses, duplicates, crashes and clocks',
      relays({ ticks: 1, faults: { drops: 1, duplicates: 1, crashes: 1, insideHandlers: true } }),
    ],
    [
      'with FIFO links, a partition, restarts and a limit on messages',
      relays({
        network: 'fifo',
        messages: 4,
        faults: { crashes: 1, restarts: 'at once', partitions },
      }),
    ],
  ])(
    '%s',
    async (_, cluster) => {
      const alone = await searched(cluster, {});
      const shared = await searched(cluster, { secondThreadAfter: 1000 });
      expect(shared.same).toEqual(alone.same);
      expect(shared.same.properties.at(-2)?.run?.steps.length).toBeGreaterThan(5);
      expect(shared.expandedAhead).toBeGreaterThan(0);
    },
    60_000,
  );
});
