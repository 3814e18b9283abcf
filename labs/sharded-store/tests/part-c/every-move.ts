// An exhaustive test of part C. There is one way to two written keys and a new configuration; after it, the test tries every order of the messages.

import { clusterExploration, explainedTest, type Exploration, nameOf } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Done, Outputs, ShardedStore } from '../../contract.ts';
import { LOG, shardOf } from '../../given.ts';
import { earlyServes } from '../causes/early-serves.ts';
import { writeTrail } from '../causes/write-trail.ts';
import { append, ask, done, expectValue, get, join, move, store } from '../store.ts';
import { told } from '../told.ts';

type Allows = NonNullable<Exploration<ShardedStore>['allows']>;
type State = Parameters<Allows>[1];

const MOVES = 'd';
const STAYS = 'e';

const SERVERS = ['s1', 's3'];

/** The last change is made only if the one before changes nothing: `assign` may give the shard to either group. */
const CHANGES = [join('g1', 'g2'), move(shardOf(MOVES), 'g1'), move(shardOf(MOVES), 'g2')];

/** Each command is asked for when the one before has its answer. */
const COMMANDS = [
  { node: 'c1', request: append(STAYS, '1'), result: '1' },
  { node: 'c1', request: append(MOVES, '2'), result: '2' },
  { node: 'c1', request: append(MOVES, '3'), result: '23' },
  { node: 'c2', request: get(MOVES), result: '23' },
  { node: 'c2', request: append(STAYS, '4'), result: '14' },
];
const BEFORE_THE_MOVE = 2;

function countOf(
  { histories }: State,
  kind: 'begin' | 'end' | 'output',
  ...nodes: NodeId[]
): number {
  let count = 0;
  for (const node of nodes)
    for (const event of histories[node] ?? []) if (event.kind === kind) count += 1;
  return count;
}

/** Whether a server has begun or stopped to serve the shard that moves, as this configuration says. */
function hasFollowed({ histories }: State, server: NodeId, configuration: number): boolean {
  return (histories[server] ?? []).some((event) => {
    if (event.kind !== 'output') return false;
    const { shard, number } = event.data as Outputs['serves'];
    return shard === shardOf(MOVES) && number === configuration;
  });
}

/** The nodes whose timers may fire: first the old owner, then both owners, and last the client. */
function driversOf(state: State): readonly NodeId[] {
  const behind = SERVERS.filter((server) => !hasFollowed(state, server, 2));
  if (behind.length === 0) return ['c1'];
  return behind.length === 1 ? SERVERS : SERVERS.filter((server) => hasFollowed(state, server, 1));
}

const allows: Allows = (step, state) => {
  if (step.kind === 'start') return true;
  const asked = countOf(state, 'begin', 'c1', 'c2');
  const answered = countOf(state, 'end', 'c1', 'c2');
  const isDriving = (): boolean => step.kind === 'timer' && driversOf(state).includes(step.node);
  if (asked > BEFORE_THE_MOVE && answered === BEFORE_THE_MOVE) {
    // Only the messages of c1 may be slower than a timer.
    return (
      step.kind === 'deliver' ||
      (isDriving() && state.messages.every(({ from, to }) => from === 'c1' || to === 'c1'))
    );
  }
  const [first] = state.messages;
  if (first !== undefined)
    return step.kind === 'deliver' && step.from === first.from && step.to === first.to;
  const configurations = countOf(state, 'output', 'm1');
  if (configurations < (answered < BEFORE_THE_MOVE ? 1 : 2))
    return step.kind === 'request' && step.node === 'm1';
  const idle = SERVERS.find((server) => countOf(state, 'output', server) === 0);
  if (idle !== undefined) return step.kind === 'timer' && step.node === idle;
  if (answered > BEFORE_THE_MOVE && !driversOf(state).includes('c1')) return isDriving();
  return step.kind === 'request' && asked === answered && step.node === COMMANDS[asked]?.node;
};

function hasRightResults({ histories }: State): true | string {
  for (const client of ['c1', 'c2']) {
    const ends = (histories[client] ?? []).filter((event) => event.kind === 'end');
    for (const [at, due] of COMMANDS.filter(({ node }) => node === client).entries()) {
      const answer = ends[at]?.result as Done | undefined;
      if (answer !== undefined && answer.result !== due.result)
        return `${client} answers '${answer.result}' to ${told(due.request)}, and one server would answer '${due.result}'`;
    }
  }
  return true;
}

const guide =
  'This test knows no time, only order. First make C4 and C6 pass. Then look whether the old group performed the write before or after it gave the shard away.';

const search = clusterExploration<ShardedStore>({
  id: 'C18',
  title: 'in every order of a move, a write and its retry, two clients find both keys right',
  reading: { work: 'herlihy-wing-1990', section: '2.2' },
  guide,
  violates: 'each operation appears to take effect once',
  explore: {
    nodes: { [LOG]: 'log', m1: 'master', s1: 'server', s3: 'server', c1: 'client', c2: 'client' },
    requests: [
      ...CHANGES.map((request) => ({ node: 'm1', request })),
      ...COMMANDS.map(({ node, request }) => ({ node, request })),
    ],
    timers: 6,
    draws: [0.5],
    states: 10_000,
    outputs: ['configuration', 'serves', 'stops'],
    // The log sends each new entry by itself, and no entry is lost here.
    isLost: ({ to, message }) => to === LOG && nameOf(message) === 'read-log',
    // A message that changes nothing has to arrive, too: some steps wait until it has.
    countsNoOps: true,
    allows,
    properties: [
      { kind: 'always', name: 'clients are answered as by one server', holds: hasRightResults },
      {
        kind: 'sometimes',
        name: 'all commands are answered',
        holds: (state) => countOf(state, 'end', 'c1', 'c2') === COMMANDS.length,
      },
    ],
  },
  inTime: async (subject) => {
    const cluster = store(subject, { groups: 2, clients: 2 });
    await ask(cluster, join('g1', 'g2'));
    await done(cluster, append(MOVES, '2'));
    for (const group of ['g1', 'g2']) await ask(cluster, move(shardOf(MOVES), group));
    await expectValue(cluster, MOVES, '2', 'c1 appended it before the shard moved', 'c2');
  },
});

export const everyMove = explainedTest<ShardedStore>(
  search,
  (cluster, violation, test) => earlyServes(cluster, { ...violation, kind: 'expectation' }, test),
  (cluster, violation) => writeTrail(cluster, violation, guide),
);
