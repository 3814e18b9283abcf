// Part C on random clusters: whatever fails while shards move, clients cannot tell the groups from one server.

import { clusterProperty, explainedTest, type LabTest, type Need, scene } from '@netsplit/harness';
import type { MasterRequest, ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { expectLinearizable } from '../history.ts';
import { theLeaderFailed } from '../part-a/properties.ts';
import { invariants } from '../rules.ts';
import { earlyHandover } from '../causes/early-handover.ts';
import { firstUnanswered } from '../causes/stall.ts';
import { writeTrail } from '../causes/write-trail.ts';
import { LOSSY_WITHIN_MS, join, leave, move } from '../store.ts';
import { commands, faultsOf } from '../weather.ts';

/** Changes of the configuration. Each case takes one of these lists, by its seed. */
const PLANS: readonly (readonly MasterRequest[])[] = [
  [join('g1'), join('g2'), leave('g1')],
  [join('g2'), join('g1'), move(7, 'g2'), move(7, 'g1')],
  [join('g1', 'g2'), leave('g2'), join('g2'), leave('g1')],
  [join('g1', 'g2'), move(8, 'g1'), move(8, 'g2'), move(7, 'g1'), move(2, 'g2')],
];

const aServedShardMoved: Need<ShardedStore> = {
  mark: 'a shard moved while a command for it had no answer',
  when: (cluster) =>
    cluster
      .outputs('stops')
      .some(({ atMs, node, data }) =>
        cluster
          .outputs('serves')
          .some(
            (act) =>
              act.data.shard === data.shard &&
              act.atMs >= atMs &&
              groupOf(act.node) !== groupOf(node) &&
              cluster.operations.some(
                ({ invokedAtMs, answeredAtMs = Infinity, request }) =>
                  'key' in request && invokedAtMs <= atMs && atMs < answeredAtMs,
              ),
          ),
      ),
};

const guide =
  'The answer that is named has no place in any order. Find the message from which the client took it. If it answers an earlier command, make B11 pass. Otherwise look whether its sender had the data and the answers of the group before.';

const alwaysLinearizable = clusterProperty<ShardedStore>({
  id: 'C9',
  title:
    'whatever is lost, cut and crashed while shards move: clients are answered as by one server',
  reading: { work: 'herlihy-wing-1990', section: '2.2' },
  guide,
  violates:
    'each operation appears to take effect once, at some moment between its invocation and its response',
  scene: scene<ShardedStore>({
    nodes: { log: 1, master: 1, server: 4, client: [1, 3] },
    network: { delayMs: [1, 10], lossProbability: [0, 0.2], duplicateProbability: [0, 0.2] },
    workload: commands,
    operations: [2, 12],
    withinMs: 2000,
    faults: faultsOf('server'),
    maxFaults: 6,
  }),
  invariants,
  preparedRequests: PLANS.flat(),
  prepare: (cluster, { seed }) => {
    const plan = PLANS[seed % PLANS.length] ?? [];
    for (const [at, change] of plan.entries()) {
      cluster.request('m1', change, { atMs: 400 * at });
    }
  },
  liveness: {
    goal: ({ operations }) => operations.every(({ answered }) => answered),
    withinMs: LOSSY_WITHIN_MS,
    what: 'every client has its answers',
    cause: firstUnanswered,
  },
  check: expectLinearizable,
  needs: [theLeaderFailed, aServedShardMoved],
});

export const partCProperties: readonly LabTest[] = [
  explainedTest<ShardedStore>(alwaysLinearizable, earlyHandover, (cluster, violation) =>
    violation.kind === 'expectation' ? writeTrail(cluster, violation, guide) : undefined,
  ),
];
