// Part A on random clusters.

import { clusterProperty, type LabTest, type Need, scene } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { type Configuration, LOG } from '../../given.ts';
import { mastersAgree } from '../rules.ts';
import { firstUnanswered } from '../causes/stall.ts';
import { ask, LOSSY_WITHIN_MS, leave, type Store } from '../store.ts';
import { toldRequest } from '../told.ts';
import { changes, faultsOf } from '../weather.ts';

export const theLeaderFailed: Need<ShardedStore> = {
  mark: 'the log’s leader failed while a request had no answer',
  when: ({ acts, operations }) =>
    acts.some(
      ({ kind, node, atMs }) =>
        kind === 'crashed' &&
        node === LOG &&
        operations.some(
          ({ invokedAtMs, answeredAtMs = Infinity }) => invokedAtMs <= atMs && atMs < answeredAtMs,
        ),
    ),
};

/** Expects that no answer has a lower number than one that was given before it was asked for. */
function expectForward(cluster: Store): void {
  for (const later of cluster.operations) {
    for (const earlier of cluster.operations) {
      if ((earlier.answeredAtMs ?? Infinity) >= later.invokedAtMs || !later.answered) continue;
      const [first, second] = [earlier, later].map(
        ({ response }) => (response as Configuration).number,
      );
      cluster.expect(
        (first ?? 0) <= (second ?? 0),
        `${earlier.node} answered with configuration ${first}. Later, ${later.node} was asked for ${toldRequest(later.request as never)}, and answered with configuration ${second}`,
        later,
      );
    }
  }
}

const alwaysTheSame = clusterProperty<ShardedStore>({
  id: 'A8',
  title: 'whatever is lost, cut and crashed: all masters have the same configurations',
  reading: { work: 'schneider-1990', section: '1, State Machines; 3.1, Agreement' },
  guide:
    'All masters get the same entries in the same order. What do they use that is not in the log: a clock, a random number, their own name?',
  violates: 'replicas that start alike and perform the same commands in the same order stay alike',
  scene: scene<ShardedStore>({
    nodes: { log: 1, master: [1, 3] },
    network: { delayMs: [1, 10], lossProbability: [0, 0.2], duplicateProbability: [0, 0.2] },
    workload: changes,
    operations: [2, 12],
    withinMs: 2000,
    faults: faultsOf('master'),
    maxFaults: 6,
  }),
  invariants: [mastersAgree],
  liveness: {
    goal: ({ operations }) => operations.every(({ answered, abandoned }) => answered || abandoned),
    withinMs: LOSSY_WITHIN_MS,
    what: 'every request is answered, unless its master has crashed',
    cause: firstUnanswered,
  },
  check: async (cluster) => {
    expectForward(cluster);
    await cluster.runFor(100);
    await ask(cluster, leave('nobody'), { after: ' when everything is well again' });
  },
  needs: [theLeaderFailed],
});

export const partAProperties: readonly LabTest[] = [alwaysTheSame];
