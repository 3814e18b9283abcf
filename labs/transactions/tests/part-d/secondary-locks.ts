// Part D. A secondary lock comes late, or stays after the commit.

import { type Act, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { RETRY_MS, storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { scene, untilAct, untilLocked, untilNextWrite } from './row-changes.ts';
import { keepsTwoCommits, keepsTwoPrimaries } from './two-writers.ts';
import { answered, WITHIN_MS } from '../run.ts';
import { audit } from '../workloads.ts';

const reading = { work: 'peng-dabek-2010', section: '2.2 Transactions' };

/** The first key and the last one are only read, so neither can be the primary. */
async function leavesTwoSecondaries(
  subject: Subject<Transactions>,
  appends: string,
  first: string,
): Promise<void> {
  const cluster = scene(
    subject,
    `c1 appended to three of its five keys and crashed after its commit. Then c2 read ${first}. All locks of a transaction name the same primary: a key that it appends to, and whose lock it replaces first. keysOf sorts the keys, and the steps may have another order.`,
  );
  const writer = cluster.request('c1', transact(`read w, ${appends}, read z2`));
  const unchanged = new Set(['x', 'y', 'z']);
  await untilAct(
    cluster,
    writer,
    'locks x, y and z',
    (act) => act.kind === 'wrote' && unchanged.delete(act.key) && unchanged.size === 0,
  );
  await untilNextWrite(cluster, writer);
  cluster.crash('c1');
  await answered(cluster, cluster.request('c2', transact(`read ${first}`)));
  await audit(cluster, 'c3');
}

export const secondaryLocks: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'D18',
    title: 'a writer commits above a reader that came before its last prewrite',
    reading,
    guide: 'First make D2 pass.',
    run: async (subject) => {
      // The primary is the first key or the last, so y is a secondary.
      for (const late of ['z', 'x']) {
        const cluster = scene(
          subject,
          `The prewrite of y was held up. Meanwhile c2 began, and its read of ${late} was held up until after the commit. Get the commit timestamp only when every prewrite has succeeded: then it is above the start of each reader that found no lock.`,
        );
        const writer = cluster.request('c1', transact('append x, append y, append z'));
        await untilNextWrite(cluster, writer);
        const atMs = cluster.nowMs;
        cluster.inject({ kind: 'cut', atMs, links: [['c1', storeOf('y')]], forMs: 100 });
        cluster.inject({ kind: 'cut', atMs, links: [['c2', storeOf(late)]], forMs: 300 });
        const reader = cluster.request('c2', transact(`read y, read ${late}`), { atMs: atMs + 30 });
        await answered(cluster, writer, reader);
      }
    },
  }),
  labTest<Transactions>({
    id: 'D19',
    title: 'each lock of a commit is rolled forward, also if its primary row has a new lock',
    reading,
    guide: 'First make D4 pass.',
    run: async (subject) => {
      // Either key may be the primary.
      for (const [primary, other] of [
        ['x', 'y'],
        ['y', 'x'],
      ] as const) {
        const cluster = scene(
          subject,
          `c1 crashed after its commit, c2 locked ${primary}, and then c3 cleaned up the lock of c1 on ${other}. Another lock on the primary row says nothing about the outcome. Search the writes of that row for the start timestamp of the lock that you clean up.`,
        );
        await untilNextWrite(cluster, await untilLocked(cluster, 'c1', ['x', 'y']));
        cluster.crash('c1');
        await untilLocked(cluster, 'c2', [primary]);
        cluster.crash('c2');
        await answered(cluster, cluster.request('c3', transact(`read ${other}`)));
        await audit(cluster, 'c3');
      }
      for (const first of ['z', 'x'])
        await leavesTwoSecondaries(subject, 'append x, append y, append z', first);
      // The order of the steps is not that of keysOf.
      for (const first of ['z', 'x'])
        await leavesTwoSecondaries(subject, 'append y, append z, append x', first);
      await keepsTwoPrimaries(subject);
      for (const late of ['x', 'y']) await keepsTwoCommits(subject, late);
    },
  }),
];

export const lostRelease: LabTest = labTest<Transactions>({
  id: 'D26',
  title: 'a client replaces its secondary locks, also if its first try is lost',
  reading,
  guide: 'First make D2 pass.',
  run: async (subject) => {
    const advice =
      'After the commit, replace each other lock by a write, and repeat these calls like all others. Otherwise the next reader waits for PATIENCE_MS. You may answer first.';
    // Any key may be a secondary, and two of them share a store.
    const keys = ['x', 'y', 'y2', 'z'];
    for (const key of keys) {
      const cluster = scene(subject, advice);
      const writer = await untilLocked(cluster, 'c1', keys);
      const isChange = (act: Act<Transactions>) => act.kind === 'wrote' && act.key === key;
      const locked = cluster.acts.findLast(isChange);
      await untilNextWrite(cluster, writer);
      cluster.inject({
        kind: 'cut',
        atMs: cluster.nowMs,
        links: [['c1', storeOf(key)]],
        forMs: 3 * RETRY_MS,
      });
      await cluster.runFor(3 * RETRY_MS);
      await answered(cluster, writer);
      await cluster.runUntil(() => cluster.acts.findLast(isChange) !== locked, {
        withinMs: WITHIN_MS,
        what: `c1 replaces its lock on ${key}`,
        cause: () =>
          locked && {
            sentence: `c1 has answered ${writer.id}, but the row ${key} has not changed since its prewrite in #${locked.event}`,
            at: cluster.acts.findLast(({ kind }) => kind === 'dropped') ?? writer,
            advice,
          },
      });
    }
  },
});
