// Searches of part C. At each step any timer may fire, any message may arrive again, and any entry may come out of a log again.

import { type LabTest, type LogScene, logSearch } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, shardOf } from '../../given.ts';
import { change, first, inTurn, NODES, second, wrongAnswer } from './in-turn.ts';
import { append, get, join, leave, move } from '../store.ts';

interface Scene extends Pick<LogScene<ShardedStore>, 'changes' | 'commands' | 'stages'> {
  readonly id: string;
  readonly title: string;
}

/** The reference needs this many states for all runs of 17 steps. Code whose ten shards move one by one needs more, and gets more. */
const DEPTH = { states: 16_000, steps: 17 };

const SCENES: readonly Scene[] = [
  {
    id: 'C19',
    title:
      'with any copies and timeouts, a second client finds a key that moves and one that stays',
    // `assign` may have given the shard to either group.
    changes: [join('g1', 'g2'), move(shardOf('d'), 'g1'), move(shardOf('d'), 'g2')].map(change),
    commands: [
      first(append('d', '1')),
      first(append('e', '2')),
      second(append('d', '3')),
      second(append('e', '4')),
      second(get('d')),
    ],
    stages: [
      { changes: 1, answers: 2 },
      { changes: 3, answers: 2, states: 10_000 },
    ],
  },
  {
    id: 'C20',
    title: 'with any copies and timeouts, a get is right while a group joins and the other leaves',
    changes: [join('g1'), join('g2'), leave('g1')].map(change),
    commands: [first(append('d', '1')), first(get('d'))],
    stages: [
      { changes: 1, answers: 0, ...DEPTH },
      { changes: 1, answers: 1 },
      { changes: 3, answers: 1, ...DEPTH },
    ],
  },
];

export const anyDelivery: readonly LabTest[] = SCENES.map(({ id, title, ...scene }) =>
  logSearch<ShardedStore>({
    id,
    title,
    reading: { work: 'herlihy-wing-1990', section: '2.2' },
    guide:
      'This test knows no time, only order. First make C4 to C7 and C17 pass. Then find the message from which the client took its result. If it answers an earlier command, make B11 pass. Otherwise look where its sender had the shard from, and whether an entry came out of its log a second time.',
    violates: 'each operation appears to take effect once',
    scene: { ...scene, nodes: NODES, log: LOG, wrong: wrongAnswer },
    inTime: (subject) => inTurn(subject, [...scene.changes, ...scene.commands]),
  }),
);
