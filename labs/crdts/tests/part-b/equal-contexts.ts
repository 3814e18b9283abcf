// Part B: a remove makes no dot, so different states may have the same context.

import type { Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { ask, expectSettled, replicas } from '../replicas.ts';
import { setRules } from '../set-replicas.ts';
import { add, remove } from '../specifications.ts';

/** Before the last heal, all four states have the same context, value and size. Half of them have the other dot. */
export async function expectCrossedRemovesToMeet(subject: Subject<Crdts>): Promise<void> {
  const cluster = replicas(subject, { set: 4 }, setRules);
  cluster.partition(['s1', 's3'], ['s2', 's4']);
  for (const node of ['s1', 's2']) await ask(cluster, node, add('milk'));
  await cluster.runFor(SETTLE_MS);
  cluster.partition(['s1', 's2'], ['s3', 's4']);
  for (const node of ['s1', 's2']) await ask(cluster, node, remove('milk'));
  cluster.heal();
  cluster.partition(['s1', 's4'], ['s2', 's3']);
  await cluster.runFor(SETTLE_MS);
  cluster.heal();
  await expectSettled(
    cluster,
    [],
    's1 and s2 each added milk, removed it, and then got the add of the other without its remove. All links work again',
  );
}
