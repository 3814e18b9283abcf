// An exhaustive test of part B. There is one way to the first configuration; after it, the test tries every order.

import { clusterExploration, type Exploration } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Done, ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { append, ask, done, expectValue, join, store } from '../store.ts';

type Allows = NonNullable<Exploration<ShardedStore>['allows']>;
type State = Parameters<Allows>[1];

const hasActed = ({ histories }: State, node: NodeId): boolean =>
  (histories[node] ?? []).length > 0;

function resultOf({ histories }: State, client: NodeId): string | undefined {
  const end = histories[client]?.find(({ kind }) => kind === 'end');
  return end?.kind === 'end' ? (end.result as Done).result : undefined;
}

const allows: Allows = (step, state) => {
  if (step.kind === 'start') return true;
  const idle = ['s1', 's3'].find((server) => !hasActed(state, server));
  const [first] = state.messages;
  if (hasActed(state, 'c1') || hasActed(state, 'c2'))
    return step.kind !== 'timer' || step.node === 'c1';
  if (first !== undefined)
    return step.kind === 'deliver' && step.from === first.from && step.to === first.to;
  if (!hasActed(state, 'm1')) return step.kind === 'request' && step.node === 'm1';
  return idle === undefined ? step.kind === 'request' : step.kind === 'timer' && step.node === idle;
};

export const everyCommand = clusterExploration<ShardedStore>({
  id: 'B7',
  title: 'in every run of two groups, two clients and a retry, each command takes effect once',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'This test knows no time, only order. First make B3 pass. Then look for a command that is in the log twice.',
  violates: 'each operation appears to take effect once',
  explore: {
    nodes: {
      [LOG]: 'log',
      m1: 'master',
      s1: 'server',
      s2: 'server',
      s3: 'server',
      s4: 'server',
      c1: 'client',
      c2: 'client',
    },
    requests: [
      { node: 'm1', request: join('g1', 'g2') },
      { node: 'c1', request: append('x', 'a') },
      { node: 'c2', request: append('x', 'b') },
    ],
    timers: 3,
    draws: [0.5],
    states: 10_000,
    outputs: ['serves'],
    network: 'fifo',
    allows,
    properties: [
      {
        kind: 'always',
        name: 'two clients that append to a key are answered as by one server',
        holds: (state) => {
          const [a, b] = [resultOf(state, 'c1'), resultOf(state, 'c2')];
          const fits = (first: string, second: string): boolean =>
            (a ?? first) === first && (b ?? second) === second;
          return (
            fits('a', 'ab') ||
            fits('ba', 'b') ||
            `c1 appended a and was answered ${a ?? 'nothing'}, c2 appended b and was answered ${b ?? 'nothing'}`
          );
        },
      },
      {
        kind: 'sometimes',
        name: 'both clients are answered',
        holds: (state) => ['c1', 'c2'].every((client) => resultOf(state, client) !== undefined),
      },
    ],
  },
  inTime: async (subject) => {
    const cluster = store(subject, { groups: 2, clients: 2 });
    await ask(cluster, join('g1', 'g2'));
    await done(cluster, append('x', 'a'));
    await expectValue(cluster, 'x', 'a', 'c1 has appended it', 'c2');
  },
});
