// Part A: a join or leave may move no shard. One request is open at a time, so no copy or order can be the cause of a failure.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { SHARDS } from '../../given.ts';
import { mastersAgree } from '../rules.ts';
import { ask, join, store } from '../store.ts';

export async function expectEleventhGroup(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = store(subject, { invariants: [mastersAgree] });
  await ask(cluster, join(...Array.from({ length: SHARDS }, (_, at) => `g${at + 1}`)));
  const last = `g${SHARDS + 1}`;
  const { number, groups } = await ask(cluster, join(last));
  cluster.expect(
    groups.includes(last),
    `ten groups had one shard each. m1 answers join ${last} with configuration ${number}, which does not have that group`,
    cluster.operations.at(-1),
    `A join makes the next configuration also if it moves no shard. Compare the groups before and after, not the shards, and keep a group that gets none in \`groups\`. Compare whole names: g1 is not ${last}.`,
  );
}
