// A scene of F19: the log behind a label has a committed write and a concurrent tentative one.

import { SETTLE_MS } from '../../given.ts';
import { labelOf } from '../labels.ts';
import { ask, type Replicas } from '../replicas.ts';
import { listedBy, plan } from '../todo-rules.ts';
import { meet } from './meetings.ts';

export async function expectReadToWaitForCommittedWrite(cluster: Replicas): Promise<void> {
  cluster.partition(['t1', 't2'], ['t3', 't4']);
  await ask(cluster, 't1', plan('shop', 9));
  await ask(cluster, 't3', plan('call', 8));
  await cluster.runUntil(
    () =>
      listedBy(cluster, 't2')?.data.committed.length === 1 &&
      listedBy(cluster, 't4')?.data.tentative.length === 1,
    { withinMs: SETTLE_MS, what: 't2 lists the committed write of t1, and t4 the write of t3' },
  );
  await meet(cluster, 1, ['t2', 't3']);
  const after = await labelOf(cluster, 't2', { kind: 'read' });
  const read = cluster.request('t4', { kind: 'read', after });
  await cluster.runFor(150);
  cluster.expect(
    !read.answered,
    't4 answered a read without the committed write of t1, although its label is from a list of t2 with that write and a tentative one of t3',
    read,
    'A tentative write does not stand for the committed ones before it in the log: its device may not have had them. A label names both kinds, and a request waits for both.',
  );
}
