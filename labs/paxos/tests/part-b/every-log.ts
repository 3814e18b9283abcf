// Tests that try every possible run of small clusters of part B, within bounds. A timer may fire at any moment once it
// is set, and a message may stay under way for ever.

import {
  clusterExploration,
  type Exploration,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Done, Outputs, ReplicatedLog } from '../../contract.ts';
import { append, expectResult, getDone, logCluster, told } from '../log-cluster.ts';
import { chosenByAMajority, WITH_VOTES } from '../vote-count.ts';

type Property = Exploration<ReplicatedLog>['properties'][number];
type State = Parameters<Property['holds']>[0];

const TWO_CLIENTS = [
  { node: 'c1', request: append('x', 'a') },
  { node: 'c2', request: append('x', 'b') },
];

const sameInASlot: Property = {
  kind: 'always',
  name: 'all replicas apply the same command in the same slot',
  holds: (state) => {
    const applied = new Map<number, { readonly node: NodeId; readonly text: string }>();
    for (const { node, slot, command, result } of appliedIn(state)) {
      const text = `${told(command)} with the result '${result}'`;
      const first = applied.get(slot) ?? { node, text };
      applied.set(slot, first);
      if (first.text !== text) {
        return `in slot ${slot}, ${first.node} applied ${first.text}, and ${node} applied ${text}`;
      }
    }
    return true;
  },
};

const aCommandIsApplied: Property = {
  kind: 'sometimes',
  name: 'a replica applies a command',
  holds: (state) => appliedIn(state).length > 0,
};

/**
 * Only r1 and r2 may try to lead, in any order. The client receives its request only after one of them has sent a
 * message.
 */
const twoLeaders = clusterExploration<ReplicatedLog>({
  id: 'B14',
  title: 'in every run of three replicas and two leaders, within bounds, the logs agree',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'This test knows no time, only order. First make B1 to B5 pass. The run above is a shortest one: write down for each of its ballots who promised, and what.',
  violates: 'all replicas apply the same sequence of commands',
  explore: {
    nodes: { r1: 'replica', r2: 'replica', r3: 'replica', c1: 'client' },
    requests: TWO_CLIENTS.slice(0, 1),
    timers: 2,
    draws: [0],
    ...WITH_VOTES,
    allows: (step, state) => {
      if (step.kind === 'timer') return step.node === 'r1' || step.node === 'r2';
      return step.kind !== 'request' || state.messages.length > 0;
    },
    states: 12_000,
    properties: [chosenByAMajority, sameInASlot, aCommandIsApplied],
  },
  inTime: async (subject: Subject<ReplicatedLog>) => {
    const cluster = logCluster(subject, { clients: 2 });
    await getDone(cluster, 'c1', append('x', 'a'));
    await expectResult(cluster, 'c2', append('x', 'b'), 'ab');
  },
});

const alone = clusterExploration<ReplicatedLog>({
  id: 'B21',
  title: 'in every run of one replica, two clients and a crash, a slot keeps its command',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide:
    'A single replica is a majority. What it has applied before a crash, it applies again after it, in the same slots.',
  violates: 'all replicas apply the same sequence of commands',
  explore: {
    nodes: { r1: 'replica', c1: 'client', c2: 'client' },
    requests: TWO_CLIENTS,
    faults: { crashes: 1, restarts: 'at once' },
    timers: 3,
    draws: [0],
    outputs: ['applied'],
    allows: (step) => step.kind !== 'crash' || step.node === 'r1',
    states: 30_000,
    properties: [sameInASlot, aCommandIsApplied],
  },
  inTime: async (subject: Subject<ReplicatedLog>) => {
    const cluster = logCluster(subject, { replicas: 1, clients: 2 });
    await getDone(cluster, 'c1', append('x', 'a'));
    await expectResult(cluster, 'c2', append('x', 'b'), 'ab');
  },
});

const MINORITY = ['r1', 'r2', 'c1'];

const noRunOfAMinority = clusterExploration<ReplicatedLog>({
  id: 'B20',
  title: 'in no run do two of five replicas apply a command by themselves',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide:
    'Two of five are no majority, in whatever order their timers fire and their messages come. Compare with majority(…) of all replicas.',
  violates: 'a value is chosen when a majority of the acceptors has accepted it',
  explore: {
    nodes: {
      r1: 'replica',
      r2: 'replica',
      r3: 'replica',
      r4: 'replica',
      r5: 'replica',
      c1: 'client',
    },
    requests: TWO_CLIENTS.slice(0, 1),
    timers: 3,
    draws: [0],
    ...WITH_VOTES,
    isLost: ({ from, to }) => !MINORITY.includes(from) || !MINORITY.includes(to),
    allows: (step) => step.kind !== 'timer' || MINORITY.includes(step.node),
    states: 10_000,
    properties: [
      chosenByAMajority,
      {
        kind: 'always',
        name: 'r1 and r2 apply nothing',
        holds: (state) => {
          const [applied] = appliedIn(state);
          if (applied === undefined) return true;
          return `${applied.node} applied ${told(applied.command)}, and only r1 and r2 can reach each other`;
        },
      },
      {
        kind: 'sometimes',
        name: 'one of the two asks the other for something',
        holds: ({ messages }) => messages.some(({ from }) => from === 'r1' || from === 'r2'),
      },
    ],
  },
  inTime: async (subject: Subject<ReplicatedLog>) => {
    await getDone(logCluster(subject, { replicas: 5 }), 'c1', append('x', 'a'));
  },
});

function resultOf({ histories }: State, client: NodeId): string | undefined {
  const end = histories[client]?.find(({ kind }) => kind === 'end');
  return end?.kind === 'end' ? (end.result as Done).result : undefined;
}

/** r1 and r2 serve c1, and timers wait for their messages. Then r2 and r3 serve c2, in any order of links and timers. */
const twoMajorities = clusterExploration<ReplicatedLog>({
  id: 'B23',
  title: 'in every run of a second majority, within bounds, its client sees the write of the first',
  reading: { work: 'lamport-2001', section: '§2.2, P2c' },
  guide:
    'Only r2 is in both majorities, and it may not know that the first command is chosen. First make B3 pass. Then look at the promise of r2.',
  violates: 'all replicas apply the same sequence of commands',
  explore: {
    nodes: { r1: 'replica', r2: 'replica', r3: 'replica', c1: 'client', c2: 'client' },
    requests: TWO_CLIENTS,
    timers: 4,
    draws: [0],
    network: 'fifo',
    ...WITH_VOTES,
    allows: (step, state) => {
      const isFirst = resultOf(state, 'c1') === undefined;
      const side = isFirst ? ['r1', 'r2', 'c1'] : ['r2', 'r3', 'c2'];
      const isInside = ({ from, to }: { from: NodeId; to: NodeId }): boolean =>
        side.includes(from) && side.includes(to);
      if (step.kind === 'deliver') return isInside(step);
      if (step.kind !== 'timer' && step.kind !== 'request') return true;
      return (
        side.includes(step.node) &&
        !(isFirst && (step.node === 'r2' || state.messages.some(isInside)))
      );
    },
    states: 10_000,
    properties: [
      chosenByAMajority,
      sameInASlot,
      {
        kind: 'always',
        name: 'the second client sees the write of the first',
        holds: (state) => {
          const result = resultOf(state, 'c2') ?? 'ab';
          return (
            result === 'ab' || `c2 appended b after c1 had appended a, and was answered '${result}'`
          );
        },
      },
      {
        kind: 'sometimes',
        name: 'the second client is answered',
        holds: (state) => resultOf(state, 'c2') !== undefined,
      },
    ],
  },
  inTime: async (subject: Subject<ReplicatedLog>) => {
    const cluster = logCluster(subject, { clients: 2 });
    await getDone(cluster, 'c1', append('x', 'a'));
    cluster.crash('r1');
    await expectResult(cluster, 'c2', append('x', 'b'), 'ab');
  },
});

/** The explorer calls this for every state, so it avoids allocations. */
export function appliedIn({
  histories,
}: State): (Outputs['applied'] & { readonly node: NodeId })[] {
  const found: (Outputs['applied'] & { readonly node: NodeId })[] = [];
  for (const [node, history] of Object.entries(histories)) {
    for (const event of history) {
      if (event.kind !== 'output' || event.output !== 'applied') continue;
      found.push({ ...(event.data as Outputs['applied']), node });
    }
  }
  return found;
}

export const everyLog: readonly LabTest[] = [twoLeaders, noRunOfAMinority, alone, twoMajorities];
