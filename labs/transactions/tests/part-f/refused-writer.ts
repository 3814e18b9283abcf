// Part F. A store refuses a writer. The first message of that writer, or of an earlier one, arrives much later, when the key is free.

import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { answered, WITHIN_MS } from '../run.ts';
import { IN_F } from '../several-parts/designs.ts';
import { lateVote } from './late-vote.ts';

const guide = 'First make F5 and F24 pass.';
const HOLDER_STUCK_MS = 400;
const RIVAL_AT_MS = 10;
const LATE_MS = 4 * PATIENCE_MS;

/** One rival is refused x, and another one has x when it is refused y. Then a message of a committed writer arrives. */
async function abortsInBetween(subject: Subject<Transactions>): Promise<void> {
  const cluster = longCluster(subject, IN_F, guide);
  const lateMs = 3 * LATE_MS;
  cluster.inject({ kind: 'link', atMs: 0, from: 'c1', to: 's1', delayMs: lateMs, forMs: 1 });
  const first = cluster.request('c1', transact('append x'));
  await cluster.runFor(LATE_MS);
  for (const held of ['x', 'y']) {
    cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: 's3', forMs: HOLDER_STUCK_MS });
    cluster.request('c2', transact(`append ${held}, append z`));
    await cluster.runFor(RIVAL_AT_MS);
    cluster.request('c3', transact('append x, append y'));
    await cluster.runFor(LATE_MS / 2);
  }
  await cluster.runFor(LATE_MS + PATIENCE_MS);
  await answered(cluster, ...cluster.operations);
  const at = cluster.delivered(({ from, node }) => from === 'c1' && node === 's1').at(-1);
  const reader = cluster.request('c3', transact('read x'));
  await cluster.runUntil(() => reader.answered, {
    withinMs: WITHIN_MS,
    what: `c3 answers ${reader.id} (read x)`,
    cause: () => ({
      sentence: `The first message of ${first.id} took ${lateMs} ms to s1, and may have locked x after ${first.id} had ended. In between, other writers had conflicts on x and y`,
      at,
      advice: `${guide} A store remembers every transaction that has ended. The abort of another transaction adds to that record, and removes nothing from it.`,
    }),
  });
}

export const refusedWriter = labTest<Transactions>({
  id: 'F32',
  title: 'late messages leave no lock behind after a refusal or a lost release',
  reading: { work: 'corbett-2012', section: '4.2.1 Read-Write Transactions' },
  guide,
  run: async (subject) => {
    const cluster = longCluster(subject, IN_F, guide);
    cluster.inject({ kind: 'pause', atMs: 0, node: 's2', forMs: HOLDER_STUCK_MS });
    const forMs = RIVAL_AT_MS + 1;
    cluster.inject({ kind: 'link', atMs: 0, from: 'c2', to: 's1', delayMs: LATE_MS, forMs });
    const holder = cluster.request('c1', transact('append x, append y'));
    const rival = cluster.request('c2', transact('append x'), { atMs: RIVAL_AT_MS });
    await cluster.runFor(LATE_MS + PATIENCE_MS);
    await answered(cluster, holder, rival);
    const at = cluster.delivered(({ from, node }) => from === 'c2' && node === 's1').at(-1);
    const reader = cluster.request('c3', transact('read x'));
    await cluster.runUntil(() => reader.answered, {
      withinMs: WITHIN_MS,
      what: `c3 answers ${reader.id} (read x)`,
      cause: () => ({
        sentence: `${rival.id} asked for x while ${holder.id} was writing it. The first message of ${rival.id} took ${LATE_MS} ms to s1, and may have locked x after both had ended`,
        at,
        advice: `${guide} A store that has refused a lock may still get a copy of that request when the key is free. So send the abort to that store too, or let the store remember its refusal.`,
      }),
    });
    await abortsInBetween(subject);
    await lateVote(subject);
  },
});
