// Part B on random networks.

import {
  clockFaults,
  clusterProperty,
  crashes,
  diskFaults,
  holds,
  type LabTest,
  linkFaults,
  type Need,
  oneWayCuts,
  partitions,
  pauses,
  requests,
  restartLoops,
  scene,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { Command, ReplicatedLog } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { allAreAnswered, append, get, put } from '../log-cluster.ts';
import { expectLinearizable, logLaws } from '../log-laws.ts';

const roles = ['replica'];

export const command: fc.Arbitrary<Command> = fc
  .tuple(fc.constantFrom(append, append, put, get), fc.constantFrom('x', 'y'), fc.nat(9999))
  .map(([make, key, value]) => make(key, `${value} `));

const workload = requests<ReplicatedLog>({ to: 'client', request: command });

const aReplicaWasCutOff: Need<ReplicatedLog> = {
  mark: 'a partition cut replicas off from each other',
  when: (cluster) => {
    const replicas = new Set(cluster.nodesOf('replica'));
    return cluster.acts.some(
      (act) =>
        act.kind === 'dropped' &&
        act.why === 'cut' &&
        replicas.has(act.node) &&
        replicas.has(act.from),
    );
  },
};

const theFirstToApplyCrashed: Need<ReplicatedLog> = {
  mark: 'the replica that applied a command first crashed, and another one was the first after it',
  when: ({ acts }) => {
    const slots = new Set<number>();
    let first: string | undefined;
    let hasCrashed = false;
    return acts.some((act) => {
      if (act.kind === 'crashed' && act.node === first) hasCrashed = true;
      if (act.kind !== 'output' || act.output !== 'applied') return false;
      if (slots.has(act.data.slot)) return false;
      slots.add(act.data.slot);
      if (hasCrashed && act.node !== first) return true;
      first = act.node;
      return false;
    });
  },
};

const whateverFails = clusterProperty<ReplicatedLog>({
  id: 'B12',
  title: 'clients see one store, whatever fails',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'The run above is shrunk: each fault that it still has is needed. Begin at the event that the failure names, and ask which ballot that value was accepted in. If a request waits, first check that its client tries every replica.',
  violates: 'all replicas apply the same sequence of commands',
  scene: scene<ReplicatedLog>({
    nodes: { replica: [1, 5], client: [1, 3] },
    network: {
      lossProbability: [0, 0.2],
      duplicateProbability: [0, 0.3],
      delayMs: [1, ROUND_TRIP_MS / 2],
    },
    workload,
    operations: [2, 12],
    withinMs: 1600,
    faults: [
      partitions({ forMs: [100, 1000] }),
      oneWayCuts({ forMs: [100, 1000] }),
      linkFaults({ lossProbability: [0.3, 1], delayMs: [20, 300], forMs: [50, 800] }),
      holds({ forMs: [50, 600] }),
      crashes({
        roles,
        forMs: [1, 800],
        afterEffects: 6,
        disk: ['synced', 'kept', 'torn', 'reordered'],
      }),
      restartLoops({ roles }),
      pauses({ roles, forMs: [50, 800] }),
      diskFaults({ roles, kinds: ['disk-slow'], syncMs: [1, 40], forMs: [50, 800] }),
      clockFaults({ roles, jumpMs: [-200, 200], driftPpm: [-100_000, 100_000] }),
    ],
  }),
  invariants: logLaws,
  liveness: allAreAnswered,
  check: expectLinearizable,
  needs: [aReplicaWasCutOff, theFirstToApplyCrashed],
});

const oneLeaderAfterTheOther = clusterProperty<ReplicatedLog>({
  id: 'B13',
  title: 'what one leader left behind, the next one finishes',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'Three replicas, and leaders that are cut off or crash while commands are under way. For each slot that a new leader has not applied: what did the promises say about it?',
  violates: 'all replicas apply the same sequence of commands',
  scene: scene<ReplicatedLog>({
    nodes: { replica: 3, client: [2, 4] },
    network: { delayMs: [1, ROUND_TRIP_MS / 2] },
    workload,
    operations: [8, 24],
    withinMs: 2400,
    faults: [
      oneWayCuts({ forMs: [20, 400] }),
      partitions({ forMs: [200, 600] }),
      crashes({ roles, forMs: [100, 500] }),
      holds({ forMs: [300, 900] }),
    ],
    maxFaults: 12,
  }),
  invariants: logLaws,
  liveness: allAreAnswered,
  check: expectLinearizable,
  needs: [aReplicaWasCutOff, theFirstToApplyCrashed],
});

export const logProperties: readonly LabTest[] = [whateverFails, oneLeaderAfterTheOther];
