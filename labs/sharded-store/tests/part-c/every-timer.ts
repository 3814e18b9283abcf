// A search of part C. A key is written, all shards move, and a client gets the key before any server knows of it.

import { clusterExploration, type Exploration, nameOf } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { change, first, inTurn, NODES, wrongAnswer } from './in-turn.ts';
import { append, get, join, leave } from '../store.ts';

type Allows = NonNullable<Exploration<ShardedStore>['allows']>;
type State = Parameters<Allows>[1];

/** Each is made when the one before has its answer. */
const REQUESTS = [
  change(join('g1')),
  first(append('d', '1')),
  change(join('g2')),
  change(leave('g1')),
  first(get('d')),
];

function countOf({ histories }: State, kind: 'begin' | 'end'): number {
  let count = 0;
  for (const node of ['m1', 'c1'])
    for (const event of histories[node] ?? []) if (event.kind === kind) count += 1;
  return count;
}

const serves = ({ histories }: State, server: NodeId): boolean =>
  (histories[server] ?? []).length > 0;

/** Timers fire in any order once the get has begun. Only its messages to servers may be slower than a timer. A run ends with the last answer. */
const allows: Allows = (step, state) => {
  const made = countOf(state, 'begin');
  if (countOf(state, 'end') === made) return step.kind === 'request' && step.id === `r${made + 1}`;
  const isReading = made === REQUESTS.length;
  const urgent = state.messages.find(
    ({ from, to }) => !(isReading && from === 'c1' && to !== 'm1'),
  );
  if (urgent !== undefined)
    return step.kind === 'deliver' && step.from === urgent.from && step.to === urgent.to;
  if (step.kind !== 'timer') return step.kind !== 'request';
  if (isReading) return step.node !== 'm1' && (step.node !== 'c1' || state.messages.length === 0);
  return step.node === (serves(state, 's1') ? 'c1' : 's1');
};

function hasRightResults({ histories }: State): true | string {
  const answers = REQUESTS.flatMap(({ node, request }, at) => {
    const id = `r${at + 1}`;
    const end = histories[node]?.find((event) => event.kind === 'end' && event.id === id);
    return end?.kind === 'end' ? [{ id, node, request, response: end.result }] : [];
  });
  return wrongAnswer(answers) ?? true;
}

export const everyTimer = clusterExploration<ShardedStore>({
  id: 'C21',
  title: 'in every order of the timers, a get is right while all ten shards move',
  reading: { work: 'herlihy-wing-1990', section: '2.2' },
  guide:
    'This test knows no time, only order. First make C4 to C7 pass. Then find the message from which the client took its result. If it answers an earlier command, make B11 pass. Otherwise look where its sender had the shard from.',
  violates: 'each operation appears to take effect once',
  explore: {
    nodes: NODES,
    requests: REQUESTS,
    outputs: ['serves'],
    draws: [0.5],
    network: 'fifo',
    timers: 7,
    // The log sends each new entry by itself, and no entry is lost here.
    isLost: ({ to, message }) => to === LOG && nameOf(message) === 'read-log',
    allows,
    states: 10_000,
    properties: [
      { kind: 'always', name: 'clients are answered as by one server', holds: hasRightResults },
      {
        kind: 'sometimes',
        name: 'all commands are answered',
        holds: (state) => countOf(state, 'end') === REQUESTS.length,
      },
    ],
  },
  inTime: (subject) => inTurn(subject, REQUESTS),
});
