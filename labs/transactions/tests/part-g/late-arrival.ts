// Part G. Scenes of G42. An entry of a move reaches the log during a later move of the same shard.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { type Run, spread, WITHIN_MS } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { commits } from '../workloads.ts';
import { MOVE_MS, store } from './groups.ts';
import { noFlood } from './log-flood.ts';

const LATE_MS = 3 * MOVE_MS;
const SITUATION =
  'The shard of x went to g2, to g3, and to g2 again. An entry of the first move reached the log of g2 while the shard was at g3';
const ADVICE =
  'Check the number of the configuration in onEntry too, not only before you append. An entry of an earlier move changes nothing.';

function scene(subject: Subject<Transactions>, situation: string): Run {
  return store(subject, {
    nodes: groups(1),
    network: { delayMs: 5 },
    invariants: [isolation('strict-serializable', `${situation}. ${ADVICE}`), noFlood],
  });
}

/** Moves the shard of x to g2, and returns some times at which a message of the other server made this one append. */
async function appendsOf(calm: Run, server: string, other: string): Promise<number[]> {
  calm.request(MASTER, assign('g2 g2 g3'));
  await calm.runFor(MOVE_MS);
  const appends = calm.sent(
    ({ node, to, event }) =>
      node === server &&
      to === 'l1' &&
      calm.delivered((act) => act.event === event && act.from === other).length > 0,
  );
  return spread([...new Set(appends.map((act) => act.atMs))], 3);
}

export async function ignoresALateArrival(subject: Subject<Transactions>): Promise<void> {
  for (const atMs of await appendsOf(scene(subject, SITUATION), 's2', 's1')) {
    const cluster = scene(subject, SITUATION);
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

/** The old group may log that a shard has arrived, to drop its copy. Code that keeps the copy has no such entry. */
export async function ignoresALateReceipt(subject: Subject<Transactions>): Promise<void> {
  const situation =
    'The shard of x went to g2, back, and to g2 again. An entry of the first move reached the log of g1 before g2 had the shard again';
  for (const atMs of await appendsOf(scene(subject, situation), 's1', 's2')) {
    const cluster = scene(subject, situation);
    const link = { kind: 'link', from: 's1' } as const;
    cluster.inject({ ...link, to: 'l1', atMs: atMs - 0.5, delayMs: LATE_MS, forMs: 1 });
    for (const text of ['g2 g2 g3', 'g1 g2 g3']) {
      cluster.request(MASTER, assign(text));
      await cluster.runFor(MOVE_MS);
      await commits(cluster, 'c1', 'append x');
    }
    const forMs = Math.max(0, atMs + LATE_MS - cluster.nowMs) + 100;
    cluster.inject({ ...link, to: 's2', atMs: cluster.nowMs, lossProbability: 1, forMs });
    cluster.request(MASTER, assign('g2 g2 g3'));
    await cluster.runFor(forMs);
    const asked = cluster.request('c2', transact('read x'));
    await cluster.runUntil(() => asked.answered, {
      withinMs: WITHIN_MS,
      what: `c2 answers ${asked.id}`,
      cause: () => ({
        sentence: situation,
        at: cluster.delivered(
          (act) => act.node === 'l1' && act.from === 's1' && act.atMs >= atMs + LATE_MS,
        )[0],
        advice: ADVICE,
      }),
    });
  }
}
