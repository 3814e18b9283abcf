// An exhaustive test of part A. Time is not modelled: a timer may fire at any moment, and a message may stay under way for ever.

import { clusterExploration, type Exploration } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { type Configuration, LOG } from '../../given.ts';
import { toldConfiguration } from '../rules.ts';
import { ask, join, move, store } from '../store.ts';

type State = Parameters<Exploration<ShardedStore>['properties'][number]['holds']>[0];

type Step = Parameters<NonNullable<Exploration<ShardedStore>['allows']>>[0];

/** For a solution with more states than the reference, the test tries only the shorter runs, and still takes a few seconds. */
const MOST_STATES = 20_000;

/** g1 has shard 0 at first. So each of these changes something, in whatever order the moves come. */
const CHANGES = [
  { node: 'm1', request: join('g1', 'g2') },
  { node: 'm1', request: move(0, 'g2') },
  { node: 'm2', request: move(0, 'g1') },
];

function configurationsOf({ histories }: State, master: NodeId): readonly Configuration[] {
  return (histories[master] ?? []).flatMap((event) =>
    event.kind === 'output' ? [event.data as Configuration] : [],
  );
}

/** Whether both masters know that the groups have joined. Only then does the test try every order. */
function isSetUp(state: State): boolean {
  return ['m1', 'm2'].every((master) => configurationsOf(state, master).length > 0);
}

/** Allows one way to the first configuration: m1 is asked when everybody is quiet, and messages arrive in order. */
function setsUp(step: Step, { messages, histories }: State): boolean {
  if (step.kind === 'deliver') {
    return step.from === messages[0]?.from && step.to === messages[0].to;
  }
  const isAsked = (histories['m1'] ?? []).length > 0;
  return step.kind === 'request' && step.node === 'm1' && messages.length === 0 && !isAsked;
}

export const everyOrder = clusterExploration<ShardedStore>({
  id: 'A9',
  title:
    'in every run with three changes, a retry, a copy and a new leader of the log, each change is made once',
  reading: { work: 'schneider-1990', section: '1, State Machines; 3.1, Agreement' },
  guide:
    'This test knows no time, only order. First make A6 pass. Then look for the entry that came out of the log twice.',
  violates: 'replicas that start alike and perform the same commands in the same order stay alike',
  explore: {
    nodes: { [LOG]: 'log', m1: 'master', m2: 'master' },
    requests: CHANGES,
    faults: { duplicates: 1, crashes: 1, restarts: 'at once' },
    timers: 1,
    draws: [0.5],
    states: MOST_STATES,
    outputs: ['configuration'],
    network: 'fifo',
    allows: (step, state) =>
      isSetUp(state) ? step.kind !== 'crash' || step.node === LOG : setsUp(step, state),
    properties: [
      {
        kind: 'always',
        name: 'each change makes one configuration, the same at both masters',
        holds: (state) => {
          const [first, second] = ['m1', 'm2'].map((master) => configurationsOf(state, master));
          for (const [at, one] of (first ?? []).entries()) {
            const other = second?.[at] ?? one;
            if (toldConfiguration(one) !== toldConfiguration(other)) {
              return `configuration ${one.number} is ${toldConfiguration(one)} at m1, and ${toldConfiguration(other)} at m2`;
            }
          }
          const count = Math.max(first?.length ?? 0, second?.length ?? 0);
          return (
            count <= CHANGES.length || `${CHANGES.length} changes made ${count} configurations`
          );
        },
      },
      {
        kind: 'sometimes',
        name: 'a master has made all changes',
        holds: (state) => configurationsOf(state, 'm1').length === CHANGES.length,
      },
    ],
  },
  inTime: async (subject) => {
    const cluster = store(subject);
    for (const { node, request } of CHANGES) await ask(cluster, request, { master: node });
  },
});
