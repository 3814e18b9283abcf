// Part G. A scene of G42. An entry of a move reaches the log when its shard has moved on, and then the shard comes back.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { spread } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { commits } from '../workloads.ts';
import { MOVE_MS, store } from './groups.ts';
import { noFlood } from './log-flood.ts';

const LATE_MS = 3 * MOVE_MS;
const SITUATION =
  'The shard of x went to g2, to g3, and to g2 again. An entry of the first move reached the log of g2 while the shard was at g3';
const ADVICE =
  'Check the number of the configuration in onEntry too, not only before you append. An entry of an earlier move changes nothing.';

export async function ignoresALateArrival(subject: Subject<Transactions>): Promise<void> {
  const begin = () =>
    store(subject, {
      nodes: groups(1),
      network: { delayMs: 5 },
      invariants: [isolation('strict-serializable', `${SITUATION}. ${ADVICE}`), noFlood],
    });
  const calm = begin();
  calm.request(MASTER, assign('g2 g2 g3'));
  await calm.runFor(MOVE_MS);
  const appends = calm.sent(
    ({ node, to, event }) =>
      node === 's2' &&
      to === 'l1' &&
      calm.delivered((act) => act.event === event && act.from === 's1').length > 0,
  );
  for (const atMs of spread([...new Set(appends.map((act) => act.atMs))], 3)) {
    const cluster = begin();
    const link = { kind: 'link', from: 's2', to: 'l1' } as const;
    cluster.inject({ ...link, atMs: atMs - 0.5, delayMs: LATE_MS, forMs: 1 });
    for (const text of ['g2 g2 g3', 'g3 g2 g3']) {
      cluster.request(MASTER, assign(text));
      await cluster.runFor(MOVE_MS);
      await commits(cluster, 'c1', 'append x');
    }
    await cluster.runFor(Math.max(0, atMs + LATE_MS - cluster.nowMs) + 100);
    cluster.request(MASTER, assign('g2 g2 g3'));
    await cluster.runFor(MOVE_MS);
    await answeredIn(cluster, cluster.request('c2', transact('read x')), SITUATION, ADVICE);
  }
}
