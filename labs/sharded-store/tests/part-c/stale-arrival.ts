// A server that is behind its log accepts a command for a shard that its group has given away.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { type Command, LOG } from '../../given.ts';
import { cutGroups, KEY, moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import { answerTo, append, ask, done, get, move, put } from '../store.ts';
import { told } from '../told.ts';

/** At the command's place in the log, g1 still keeps its old copy. With `comesBack`, g1 also waits for the shard there. */
async function expectResult(
  subject: Subject<ShardedStore>,
  { command, due, comesBack }: { command: Command; due: string; comesBack: boolean },
): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2'], 2);
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[LOG, 's1']] });
  await moveTo(cluster, 'g2');
  cutGroups(cluster, 'g2', 'g1');
  await done(cluster, put(KEY, '2'), { client: 'c2' });
  if (comesBack) {
    await ask(cluster, move(SHARD, 'g1'));
    await cluster.runFor(200);
  }
  for (const node of ['m1', 'm2', 's2', 's3', 's4']) cluster.cutOneWay('c1', node);
  const asked = cluster.request('c1', command);
  await cluster.runFor(300);
  cluster.heal();
  const result = await answerTo(cluster, asked, ': the network has healed');
  const back = comesBack
    ? ' The next configuration gave it back to g1, but the data were held up.'
    : '';
  cluster.expect(
    result === due,
    `c1 answers '${result}' to ${told(command)}, and '${due}' is right. Shard ${SHARD} moved from g1 to g2, where c2 put 2.${back} Then c1 reached only s1, which was behind its log`,
    asked,
    'Check in onEntry that the group serves the shard, also for a get. The configuration has to name the group, and the data of that move have to be there. A copy that the group keeps for another one is too old.',
  );
}

export async function expectCheckAtEntry(subject: Subject<ShardedStore>): Promise<void> {
  await expectResult(subject, { command: get(KEY), due: '2', comesBack: false });
  await expectResult(subject, { command: get(KEY), due: '2', comesBack: true });
  await expectResult(subject, { command: append(KEY, '3'), due: '23', comesBack: true });
}
