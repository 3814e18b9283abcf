// Random walks of part C, through longer scenes than those of C19 and C20. In them, a log may also store a new entry late.

import { type LabTest, type Operation, type PlannedRequest, walkTest } from '@netsplit/harness';
import type { MasterRequest, ShardedStore } from '../../contract.ts';
import { LOG, shardOf } from '../../given.ts';
import { expectLinearizable } from '../history.ts';
import { first, NODES, second } from './in-turn.ts';
import { invariants } from '../rules.ts';
import { firstUnanswered } from '../causes/stall.ts';
import { append, get, join, leave, move } from '../store.ts';
import { told, toldRequest } from '../told.ts';

interface Scene {
  readonly id: string;
  readonly title: string;
  readonly guide: string;
  readonly changes: readonly MasterRequest[];
  readonly commands: readonly PlannedRequest<ShardedStore>[];
  /** The keys that c2 gets at the end. */
  readonly keys: readonly string[];
}

const WALKS = 30;

/** The walk holds messages back and pauses nodes, so the network is not a good one. */
const WITHIN_MS = 10_000;

const SCENES: readonly Scene[] = [
  {
    id: 'C24',
    title: 'with copies of any message and entry, a client finds its writes while all shards move',
    guide:
      'First make C4 to C7, C17 and C37 to C39 pass, and D17 if your groups delete copies. Then follow the shard of the key through the run. If a configuration or a shard comes out of a log again, look at what it changes the second time.',
    changes: [join('g2'), leave('g1')],
    // The keys are in the first and in the last shard, so they are likely to move with different changes.
    commands: [append('d', '1'), append('c', '2'), get('d'), append('c', '3')].map(first),
    keys: ['c', 'd'],
  },
  {
    id: 'C25',
    title: 'with any timeouts and copies, two clients append to two keys while a group joins',
    guide:
      'First make B3, B8, B11, C4 and C37 to C39 pass, and D17 if your groups delete copies. Then follow the shard of the key through the run. If a command comes out of a log again, look whether the group still has its answer.',
    // `assign` may leave both shards where they are.
    changes: [join('g2'), move(shardOf('d'), 'g2')],
    commands: [
      first(append('d', '1')),
      first(append('e', '2')),
      second(append('d', '3')),
      second(append('e', '4')),
    ],
    keys: ['d', 'e'],
  },
];

export const anyStep: readonly LabTest[] = SCENES.map(
  ({ id, title, guide, changes, commands, keys }) =>
    walkTest<ShardedStore>({
      id,
      title,
      reading: { work: 'herlihy-wing-1990', section: '2.2' },
      guide,
      nodes: Object.keys(NODES),
      log: LOG,
      walks: WALKS,
      run: async (subject, walk) => {
        const cluster = subject.cluster({
          nodes: NODES,
          network: { delayMs: 5 },
          scheduler: walk,
          invariants,
        });
        const answered = (asked: Operation<ShardedStore>): Promise<void> => {
          const { node, request } = asked;
          return cluster.runUntil(() => asked.answered, {
            withinMs: WITHIN_MS,
            what: `${node} answers ${'key' in request ? told(request) : toldRequest(request)}`,
            cause: () => firstUnanswered(cluster),
          });
        };
        await answered(cluster.request('m1', join('g1')));
        const ofMaster = changes.map((request) => ({ node: 'm1', request }));
        await walk.play(cluster, [ofMaster, commands], answered);
        expectLinearizable(cluster);
        for (const key of keys) await answered(cluster.request('c2', get(key)));
        expectLinearizable(cluster);
      },
    }),
);
