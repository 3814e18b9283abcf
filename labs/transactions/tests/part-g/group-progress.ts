// Part G. Scenes in which a wrong order of configurations or locks stops the groups.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { invariants, rule, store } from './groups.ts';
import { isolation } from '../history.ts';
import { answered, isolate } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { audit, commits } from '../workloads.ts';

const reading = { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' };
const spec = { nodes: groups(1), network: { delayMs: 5 } };
const everyKey = isolation(
  'strict-serializable',
  'First make G3 pass. r1 and r2 began together, and one of them has two keys in a shard. Lock every key that a transaction has in a shard, not only the first or the last.',
);

export const groupProgress: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'G13',
    title: 'configurations that arrive out of order lose no shard',
    reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
    guide:
      'One group got configuration 2 before configuration 1, and a copy of 1 much later. Check the number of a configuration in onEntry: skip none, and never go back.',
    run: async (subject) => {
      for (const server of ['s1', 's2', 's3']) {
        const cluster = store(subject, spec);
        await commits(cluster, 'c1', 'append x');
        const atMs = cluster.nowMs;
        cluster.inject({ kind: 'link', atMs, from: MASTER, to: server, delayMs: 600, forMs: 20 });
        cluster.inject({ kind: 'cut', atMs, links: [[server, MASTER]], forMs: 100 });
        cluster.request(MASTER, assign('g2 g2 g3'), { atMs: atMs + 10 });
        cluster.request(MASTER, assign('g3 g2 g3'), { atMs: atMs + 30 });
        for (const client of ['c2', 'c1']) {
          await cluster.runFor(300);
          await audit(cluster, client);
        }
      }
    },
  }),
  labTest<Transactions>({
    id: 'G14',
    title: 'keys whose order differs from that of their shards cause no deadlock',
    reading,
    guide:
      'The keys d and x are in shard 0, and e and y are in shard 1. If you lock all keys of a shard in one step, sort the shards and not the keys.',
    run: async (subject) => {
      // The first transaction has the least key or the greatest, so sorted keys lead it to the other shard first.
      for (const key of ['d', 'y']) {
        const cluster = store(subject, {
          ...spec,
          invariants: invariants.map((one) => (one === rule ? everyKey : one)),
        });
        await answered(
          cluster,
          cluster.request('c1', transact(`append ${key}, append e, append x`)),
          cluster.request('c2', transact('append e, append x')),
        );
        await audit(cluster);
      }
      // The shards of x and g are both in g1.
      for (const key of ['x2', 'g']) {
        const cluster = store(subject, spec);
        const rivals = [
          cluster.request('c1', transact(`append x, append ${key}`)),
          cluster.request('c2', transact(`append ${key}, append x`)),
        ];
        for (const asked of rivals)
          await answeredIn(
            cluster,
            asked,
            `r1 and r2 began together, and name the keys x and ${key} of g1 in opposite orders`,
            'Each may hold a lock that the other needs. If you take locks one by one, use a fixed order within a group and within a shard too.',
          );
      }
    },
  }),
  labTest<Transactions>({
    id: 'G15',
    title: 'a transaction that waits for a silent group holds up no other key of its shards',
    reading,
    guide:
      'Lock single keys, not a whole shard or group. A transaction without a conflict passes those that wait.',
    run: async (subject) => {
      for (const [silent, key] of [
        ['s2', 'x2'],
        ['s1', 'y2'],
      ] as const) {
        const cluster = store(subject, spec);
        isolate(cluster, silent);
        const stuck = cluster.request('c1', transact('append x, append y'));
        await cluster.runFor(200);
        await commits(cluster, 'c2', `read ${key}, append ${key}`);
        cluster.heal();
        await answered(cluster, stuck);
      }
    },
  }),
];
