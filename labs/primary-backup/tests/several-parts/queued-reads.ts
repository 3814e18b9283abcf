// Parts B to D: a read arrives while an answer to an earlier command of its client is under way.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { ANSWER_WITHIN_MS, answerTo, done, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { type AnyStore, storeOfB, storeOfC, storeOfD } from '../stores.ts';

/** How long the answers to c1 take. */
const SLOW_MS = 200;

/** The first answer to a read arrives some writes later, while c1 waits for another read. */
async function answerLate(
  store: AnyStore,
  subject: Subject<PrimaryBackup>,
  writes: number,
): Promise<void> {
  const cluster = await store.begin(subject, 1);
  await done(cluster, 'c1', put('x', 'old'));
  const [atMs, forMs, delayMs] = [cluster.nowMs, PING_EVERY_MS, ANSWER_WITHIN_MS];
  for (const from of store.servers)
    cluster.inject({ kind: 'link', atMs, forMs, from, to: 'c1', delayMs });
  await done(cluster, 'c1', get('x'), ', though the first answer is late');
  for (let count = 0; count < writes; count++) await done(cluster, 'c1', put('x', 'new'));
  for (const to of store.servers) cluster.cutOneWay('c1', to);
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(delayMs + forMs);
  cluster.expect(
    read.response?.result !== 'old',
    "c1 reads 'old' from x after it has written 'new'. This read reached no server: 'old' is the result of an earlier one",
    read,
    'An answer may arrive many commands later. Give each command a number that its client never uses again, and take only an answer with that number.',
  );
}

/** A read of another key waits in the queue behind a write. */
async function readAnotherKey(store: AnyStore, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await store.begin(subject, 1);
  cluster.request('c1', put('x', 'a'));
  const read = cluster.request('c1', get('y'));
  const result = await answerTo(cluster, read);
  cluster.expect(
    result !== 'a',
    "c1 reads 'a' from y, which nobody has written. That read came while c1 was writing 'a' to x",
    read,
    'A client keeps nothing of one command for the next: neither its answers nor the latest value among them. It responds with the id of the very request whose command it has sent.',
  );
}

const queuedRead = (id: string, store: AnyStore): LabTest =>
  labTest<PrimaryBackup>({
    id,
    title: 'a read does not get the result of an earlier command of its client',
    reading: store.reading,
    guide:
      'Ask the servers anew for each read. The result of a command that was under way when the read came may be older than a write of another client.',
    run: async (subject) => {
      // A client that takes any answer fails the scenes below, too. Only this one shows why.
      for (const writes of [1, 2]) await answerLate(store, subject, writes);
      await readAnotherKey(store, subject);
      for (const earlier of [get('x'), put('x', 'a')]) {
        const cluster = await store.begin(subject, 2);
        await done(cluster, 'c1', put('x', 'old'));
        const link = { kind: 'link', atMs: cluster.nowMs, to: 'c1', delayMs: SLOW_MS } as const;
        for (const from of store.servers) cluster.inject({ ...link, from });
        const first = cluster.request('c1', earlier);
        // A write of part D reaches the servers only after their first answers have come.
        const isSecondQuestion = store === storeOfD && earlier.kind === 'put';
        await cluster.runFor(PING_EVERY_MS + (isSecondQuestion ? SLOW_MS : 0));
        await done(cluster, 'c2', get('x'));
        await done(cluster, 'c2', put('x', 'new'));
        const second = cluster.request('c1', get('x'));
        await cluster.runFor(SLOW_MS);
        cluster.heal();
        for (const asked of [first, second]) await answerTo(cluster, asked);
        expectLinearizable(cluster);
      }
    },
  });

export const queuedReads = {
  B: queuedRead('B37', storeOfB),
  C: queuedRead('C38', storeOfC),
  D: queuedRead('D21', storeOfD),
};
