// Part E on random networks, and in every run of a small cluster.

import {
  clusterExploration,
  clusterProperty,
  crashes,
  explainedTest,
  holds,
  type LabTest,
  linkFaults,
  type Need,
  oneWayCuts,
  partitions,
  pauses,
  requests,
  scene,
} from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { answerWithoutItsSlot } from '../causes/turn-results.ts';
import { appliedIn } from '../part-b/every-log.ts';
import { allAreAnswered, append, expectResult, told } from '../log-cluster.ts';
import { expectLinearizable } from '../log-laws.ts';
import { command } from '../part-b/log-properties.ts';
import { COORDINATED as reading, DELAY_MS, turnCluster, turnLaws } from '../turn-laws.ts';

const role = 'rotating-replica';
const violates = 'all replicas apply the same sequence of commands';

const cutWhileWaiting: Need<ReplicatedLog> = {
  mark: 'a partition cut off a message of a replica that had a request to answer',
  when: ({ acts, operations }) =>
    acts.some(
      (act) =>
        act.kind === 'dropped' &&
        act.why === 'cut' &&
        operations.some(
          ({ node, invokedAtMs, answeredAtMs = Infinity }) =>
            node === act.from && invokedAtMs < act.atMs && act.atMs < answeredAtMs,
        ),
    ),
};

const whateverFails = clusterProperty<ReplicatedLog>({
  id: 'E8',
  title: 'replicas that take turns answer like one store, whatever fails',
  reading,
  guide:
    'Find the first slot that stays open or gets two values. Did its owner use it, skip it, or neither? Any message may be lost, come twice or come late, also a skip.',
  violates,
  scene: scene<ReplicatedLog>({
    nodes: { [role]: [2, 5] },
    network: { lossProbability: [0, 0.2], duplicateProbability: [0, 0.3], delayMs: [1, DELAY_MS] },
    workload: requests<ReplicatedLog>({ to: role, request: command }),
    operations: [3, 12],
    withinMs: 800,
    faults: [
      partitions({ forMs: [100, 700] }),
      oneWayCuts({ forMs: [100, 700] }),
      linkFaults({ lossProbability: [0.3, 1], delayMs: [20, 300], forMs: [50, 600] }),
      holds({ forMs: [50, 600] }),
      crashes({ forMs: [1, 600], afterEffects: 6, disk: ['synced', 'kept', 'torn', 'reordered'] }),
      pauses({ forMs: [50, 600] }),
    ],
  }),
  maxEvents: 100_000,
  invariants: turnLaws,
  liveness: {
    ...allAreAnswered,
    what: 'every request is answered, unless its replica has crashed',
  },
  check: expectLinearizable,
  needs: [cutWhileWaiting],
});

const everyRevocation = clusterExploration<ReplicatedLog>({
  id: 'E9',
  title: 'in every run of an owner and a revoker, within bounds, the logs agree',
  reading,
  guide:
    'r1 and r2 reach only r3, and a timer of r2 may fire at any moment. First make E4 pass. Then write down what r3 has promised and accepted for the slot of r1.',
  violates,
  explore: {
    nodes: { r1: role, r2: role, r3: role },
    requests: [
      { node: 'r1', request: append('x', 'a') },
      { node: 'r2', request: append('x', 'b') },
    ],
    timers: 2,
    draws: [0],
    network: 'fifo',
    outputs: ['applied'],
    isLost: ({ from, to }) => from !== to && from !== 'r3' && to !== 'r3',
    allows: (step) => step.kind !== 'timer' || step.node === 'r2',
    states: 8000,
    properties: [
      {
        kind: 'always',
        name: 'all replicas apply the same command first',
        holds: (state) => {
          const applied = appliedIn(state);
          const [one, ...others] = applied.filter(({ node }, at) => node !== applied[at - 1]?.node);
          const other = others.find(({ slot }) => slot !== one?.slot);
          if (one === undefined || other === undefined) return true;
          return `the log of ${one.node} begins with ${told(one.command)} in slot ${one.slot}, and that of ${other.node} with ${told(other.command)} in slot ${other.slot}`;
        },
      },
      {
        kind: 'sometimes',
        name: 'r2 applies a command',
        holds: (state) => appliedIn(state).some(({ node }) => node === 'r2'),
      },
    ],
  },
  inTime: async (subject) => {
    const cluster = turnCluster(subject);
    cluster.crash('r1');
    await expectResult(cluster, 'r2', append('x', 'b'), 'b');
  },
});

export const turnProperties: readonly LabTest[] = [
  explainedTest(whateverFails, answerWithoutItsSlot),
  everyRevocation,
];
