// Part G. A group has no shards and misses a configuration, or a transaction is stuck while many newer ones end.

import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER, PATIENCE_MS, SHARDS } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { IN_G } from '../several-parts/designs.ts';
import { answeredIn } from '../stalls.ts';
import { audit, commits } from '../workloads.ts';
import { MOVE_MS, store } from './groups.ts';

const guide = 'First make G6 and G43 pass.';
const spec = { nodes: groups(1), network: { delayMs: 1 } };
const NEWER = 70;

async function groupWithoutShards(subject: Subject<Transactions>): Promise<void> {
  const cluster = store(subject, spec);
  await commits(cluster, 'c1', 'append x');
  cluster.request(MASTER, assign(Array.from({ length: SHARDS }, () => 'g2').join(' ')));
  await cluster.runFor(MOVE_MS);
  cluster.cutOneWay(MASTER, 's1');
  cluster.request(MASTER, assign('g1'));
  await cluster.runFor(PATIENCE_MS);
  cluster.heal();
  await answeredIn(
    cluster,
    cluster.request('c2', transact('read x, append x')),
    `Configuration 1 left g1 without shards. Configuration 2 gives it the shard of x again, and the message of ${MASTER} to g1 was lost`,
    `${guide} A group without shards keeps asking the master for the next configuration, and takes it like any other group.`,
  );
}

async function overtakenByMany(subject: Subject<Transactions>): Promise<void> {
  const cluster = store(subject, spec);
  cluster.partition(['s1'], ['s2']);
  const older = cluster.request('c1', transact('append x, append y'));
  for (let count = 0; count < NEWER; count++) await commits(cluster, 'c1', `append y${count % 7}`);
  cluster.heal();
  await answeredIn(
    cluster,
    older,
    `g1 and g2 could not reach each other while ${NEWER} newer transactions of c1 ended in the shard of y`,
    `${guide} An open transaction may be older than any number of finished ones. Take a message for a late copy only if its own transaction has ended.`,
  );
  await audit(cluster);
}

export const leftBehind = labTest<Transactions>({
  id: 'G48',
  title: 'a group without shards gets one again, and a transaction outlasts many newer ones',
  reading: IN_G.reading,
  guide,
  run: async (subject) => {
    await groupWithoutShards(subject);
    await overtakenByMany(subject);
  },
});
