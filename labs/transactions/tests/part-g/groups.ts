// The rules and scenes of part G.

import { type ClusterSpec, invariant, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { noFlood } from './log-flood.ts';
import { afterEachSend, answered, type Run, WITHIN_MS } from '../run.ts';
import { audit, commits, contend } from '../workloads.ts';

export const rule = isolation(
  'strict-serializable',
  'Lock the keys that are read too, and keep each lock until the writes are applied. Change locks, data and decisions only in onEntry. A shard that moves must lose none of them. An entry may come out of the log twice: its copy must not count as another vote or step.',
);
const neverAborted = invariant<Transactions>(
  'every transaction of part G commits in the end',
  (report) => (act) => {
    if (act.kind === 'responded' && act.response?.kind === 'aborted')
      report(`${act.node} answered ${act.id} with 'aborted'`);
  },
  { advice: 'Wait for the locks, or try the transaction again, until it commits.' },
);
export const invariants = [rule, neverAborted, noFlood];

/** Each append depends on a read in the other group, as in a swap of two values. */
export const SWAP = 'read x, read y, append x y, append y x';

/** A change of the configuration is complete after this long, if nothing fails. */
export const MOVE_MS = 2000;

/** The longest wait for one of the transactions of a busy cluster. */
export const FAIR_MS = 20_000;

/** The same, if no two clients share a key. */
const OWN_KEYS_MS = 4000;

/** Groups swap the shards of x, y and z, and get back a shard that they had before. */
export const MOVES = ['g2 g1 g3', 'g2 g2 g2', 'g1 g3 g2', 'g3 g1 g1', 'g1 g2 g3'].map(assign);

/** All ten shards move. Groups leave and join again, and one group sends shards to two others. */
export const WIDE_MOVES = [
  'g2 g1 g3 g3 g2 g1 g2 g3 g2 g1',
  'g2 g2 g2 g2 g2 g2 g2 g2 g2 g2',
  'g1 g3 g2 g1 g3 g2 g1 g3 g2 g3',
  'g3 g1 g1 g1 g3 g3 g1 g3 g1 g3',
  'g1 g2 g3 g1 g2 g3 g1 g2 g3 g1',
].map(assign);

export function store(
  subject: Subject<Transactions>,
  more: Partial<ClusterSpec<Transactions>> = {},
): Run {
  return subject.cluster({ nodes: groups(2), invariants, maxEvents: 1_000_000, ...more });
}

/** Runs a transaction of c1 up to each step in turn, calls `interrupt`, and begins a conflicting transaction. */
export async function atEachStep(
  subject: Subject<Transactions>,
  serversEach: number,
  interrupt: (cluster: Run) => void,
  lingerMs = 0,
): Promise<void> {
  const spec = { nodes: groups(serversEach), network: { delayMs: 5 } };
  const calm = store(subject, spec);
  await commits(calm, 'c1', SWAP);
  await calm.runFor(20);
  for (const atMs of afterEachSend(calm, ['l1'], 10)) {
    const cluster = store(subject, spec);
    const asked = cluster.request('c1', transact(SWAP));
    await cluster.runFor(atMs);
    interrupt(cluster);
    await commits(cluster, 'c2', 'read y, append y');
    if (cluster.isUp('c1')) await answered(cluster, asked);
    await cluster.runFor(lingerMs);
    await audit(cluster, 'c2');
  }
}

/** The shard of x goes to g2, back, and to g2 again. Messages of the first move arrive while the third one waits. */
export async function lateMove(
  subject: Subject<Transactions>,
  from: string,
  to: string,
): Promise<void> {
  const advice =
    'Messages of the first move of a shard arrived during its third move. Put the number of the configuration into each message of a move, and ignore those of an earlier move. The shard also came back to a group that had it before: that group must use the lists that arrive, not those that it kept.';
  const cluster = store(subject, {
    nodes: groups(1),
    invariants: [isolation('strict-serializable', advice), neverAborted, noFlood],
  });
  const delayMs = 3 * MOVE_MS;
  cluster.inject({ kind: 'link', atMs: 0, from, to, delayMs, forMs: 300 });
  for (const text of ['g2 g2 g3', 'g1 g2 g3']) {
    cluster.request(MASTER, assign(text));
    await cluster.runFor(MOVE_MS);
    await commits(cluster, 'c1', 'append x');
  }
  // A cut would drop the late messages too.
  cluster.inject({
    kind: 'link',
    atMs: cluster.nowMs,
    from: 's1',
    to: 's2',
    lossProbability: 1,
    forMs: MOVE_MS + 500,
  });
  cluster.request(MASTER, assign('g2 g2 g3'));
  await cluster.runFor(MOVE_MS / 2);
  const asked = cluster.request('c2', transact('read x'));
  await cluster.runUntil(() => asked.answered, {
    withinMs: MOVE_MS + WITHIN_MS,
    what: `${asked.id} (read x) is answered`,
    cause: () => ({
      sentence: `The shard of x is not served after ${to} got late messages from ${from}`,
      at: cluster.acts.find(
        (act) =>
          act.kind === 'delivered' && act.node === to && act.from === from && act.atMs >= delayMs,
      ),
      advice,
    }),
  });
  await audit(cluster);
}

export async function busy(cluster: Run, count: number, hasOwnKeys = false): Promise<void> {
  const limitMs = hasOwnKeys ? OWN_KEYS_MS : FAIR_MS;
  await contend(cluster, count, hasOwnKeys);
  for (const asked of cluster.operations) {
    const waitedMs = Math.round((asked.answeredAtMs ?? 0) - asked.invokedAtMs);
    cluster.expect(
      waitedMs <= limitMs,
      `${asked.id} waited ${waitedMs} ms, and the limit is ${limitMs}`,
      asked,
    );
  }
  await audit(cluster);
}
