// Part G. A scene of G43. Newer transactions keep coming for the keys that older ones wait for.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groups, transact } from '../../scenarios/clusters.ts';
import { whyUnanswered, WITHIN_MS } from '../run.ts';
import { FAIR_MS, store } from './groups.ts';
import { noFlood } from './log-flood.ts';

const CLIENTS = ['c1', 'c2', 'c3', 'c4', 'c5'];

/** It ends when the first transaction of each client is answered, so only unfair code gets a long run. */
export async function starvesNobody(subject: Subject<Transactions>): Promise<void> {
  const cluster = store(subject, { nodes: groups(1, CLIENTS.length), invariants: [noFlood] });
  const ask = (client: string) => cluster.request(client, transact('append x, append y'));
  const first = CLIENTS.map(ask);
  let open = first;
  for (;;) {
    await cluster.runUntil(() => open.some((one) => one.answered), {
      withinMs: WITHIN_MS,
      what: 'one of the open transactions is answered',
      cause: () => whyUnanswered(cluster),
    });
    const waiter = first.find((one) => !one.answered);
    if (waiter === undefined) return;
    const newer = cluster.operations.slice(first.length).filter((one) => one.answered);
    cluster.expect(
      cluster.nowMs <= FAIR_MS,
      `${waiter.id} has waited for more than ${FAIR_MS} ms, while ${newer.length} newer transactions with the same keys were answered`,
      waiter,
      'Newer rivals must not overtake a waiter for ever. Give a free lock to its oldest waiter. A transaction that tries again keeps its age.',
    );
    open = open.map((one) => (one.answered ? ask(one.node) : one));
  }
}
