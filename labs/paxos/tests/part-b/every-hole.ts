// Part B: a search through the logs with holes that a leader can leave behind.

import { type Allows, clusterExploration, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { appliedIn } from './every-log.ts';
import { append, expectResult, getDone, logCluster } from '../log-cluster.ts';
import { resultsGoOn } from './results-go-on.ts';
import { chosenByAMajority, WITH_VOTES } from '../vote-count.ts';

type State = Parameters<Allows>[1];
type Envelope = State['messages'][number];

const CLIENTS = ['c1', 'c2', 'c3'];
const FIRST_SIDE = ['r1', 'r2', 'c1', 'c2'];
const SECOND_SIDE = ['r2', 'r3', 'c3'];

interface Stage {
  /** The number of clients that have their request. */
  readonly asked: number;
  /** The nodes that reach each other. */
  readonly side: readonly NodeId[];
  /** The first message under way between them. */
  readonly next: Envelope | undefined;
  /** Whether r1 has tried to lead. */
  readonly hasStood: boolean;
}

function isInside(side: readonly NodeId[], { from, to }: Envelope): boolean {
  return side.includes(from) && side.includes(to);
}

/** A search asks about all steps of one state in a row. */
let latest: { readonly state: State; readonly stage: Stage } | undefined;

function stageOf(state: State): Stage {
  if (latest?.state === state) return latest.stage;
  const { histories, messages } = state;
  const asked = CLIENTS.filter((client) => (histories[client]?.length ?? 0) > 0).length;
  const side = asked < 3 ? FIRST_SIDE : SECOND_SIDE;
  const next = messages.find((envelope) => isInside(side, envelope));
  // Messages from r1 to r3 stay under way.
  const hasStood = messages.some(({ from, to }) => from === 'r1' && to === 'r3');
  latest = { state, stage: { asked, side, next, hasStood } };
  return latest.stage;
}

/**
 * The requests divide a run into stages. First r1 may come to lead r2. Then the messages of two commands arrive in any
 * order. The request of c3 cuts r1 off at any moment, and r2 and r3 go on. Outside the middle stage, messages arrive in
 * one fixed order and timers wait for them.
 */
export const everyHole: LabTest = clusterExploration<ReplicatedLog>({
  id: 'B28',
  title:
    'in every run in which a leader is cut off with two commands under way, within bounds, the logs agree',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'The second slot may be chosen while the first is open. Apply no slot before all earlier ones. A new leader leaves each command that it finds in its slot, and fills the holes.',
  violates: 'all replicas apply the same sequence of commands',
  explore: {
    nodes: {
      r1: 'replica',
      r2: 'replica',
      r3: 'replica',
      c1: 'client',
      c2: 'client',
      c3: 'client',
    },
    requests: CLIENTS.map((node, at) => ({ node, request: append('x', 'abc'.charAt(at)) })),
    timers: 3,
    draws: [0],
    ...WITH_VOTES,
    countsNoOps: true,
    // r1 is cut off before r3 and c3 do anything.
    isLost: ({ from, to }) =>
      to === 'c1' || to === 'c2' || (to === 'r1' && (from === 'r3' || from === 'c3')),
    allows: (step, state) => {
      const { asked, side, next, hasStood } = stageOf(state);
      if (step.kind === 'request')
        return step.node === CLIENTS[asked] && (asked > 0 || (hasStood && next === undefined));
      if (step.kind === 'timer') {
        if (next !== undefined) return false;
        return asked === 0
          ? step.node === 'r1' && !hasStood
          : asked === 3 && side.includes(step.node);
      }
      if (step.kind !== 'deliver') return true;
      if (asked === 2) return isInside(side, step);
      return (
        asked !== 1 &&
        step.from === next?.from &&
        step.to === next.to &&
        (step.message === next.message ||
          JSON.stringify(step.message) === JSON.stringify(next.message))
      );
    },
    // One search that keeps the order of keys costs less than one that merges orders, and a second one that checks it.
    keepsOrder: true,
    states: 12_000,
    properties: [
      chosenByAMajority,
      {
        kind: 'always',
        name: 'the result of each append goes on from the results of the earlier slots',
        holds: resultsGoOn,
      },
      {
        kind: 'sometimes',
        name: 'r3 applies a command',
        holds: (state) => appliedIn(state).some(({ node }) => node === 'r3'),
      },
    ],
  },
  inTime: async (subject) => {
    const cluster = logCluster(subject);
    await getDone(cluster, 'c1', append('x', 'a'));
    cluster.crash('r1');
    await expectResult(cluster, 'c1', append('x', 'b'), 'ab');
  },
});
