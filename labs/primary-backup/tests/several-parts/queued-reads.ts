// Parts B to D: a read arrives while an answer to an earlier command of its client is under way.

import type { LabTest, Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, ROUND_TRIP_MS } from '../../given.ts';
import { whyUnanswered } from '../causes/stall.ts';
import { ANSWER_WITHIN_MS, answerTo, done, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { MANY_EVENTS } from '../long-runs.ts';
import type { Service } from '../service.ts';
import { type AnyStore, storeOfB, storeOfC, storeOfD } from '../stores.ts';
import { told } from '../told.ts';
import { example } from '../test-kinds.ts';

/** How long the answers to c1 take. */
const SLOW_MS = 200;

/** Two reads with so many writes between them get the same number from a counter of up to eight bits. */
const ONE_TURN_OF_A_BYTE = 255;

const NEW_NUMBERS =
  'Give each command a number that its client never uses again, and take only an answer with that number.';

/** c1 writes 'new' so many times, one write after the other. */
async function writeOften(cluster: Service, writes: number): Promise<void> {
  for (let count = 1; count <= writes; count++) {
    const write = cluster.request('c1', put('x', 'new'));
    await cluster.runUntil(() => write.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: `c1 answers ${told(write.request)}`,
      cause: () =>
        count <= 2
          ? whyUnanswered(cluster, write)
          : {
              sentence: `c1 has answered the same write ${count - 1} times before, and nothing has failed since`,
              at: write,
              advice: `Look for a counter that starts over, or for a table that is full. ${NEW_NUMBERS}`,
            },
    });
  }
}

/** The first answer to a read arrives while c1 waits for another read. In between, c1 writes so many times, or else c2 writes once. */
async function answerLate(
  store: AnyStore,
  subject: Subject<PrimaryBackup>,
  writes: number,
): Promise<void> {
  const writer = writes === 0 ? 'c2' : 'c1';
  const cluster = await store.begin(subject, writer === 'c2' ? 2 : 1, MANY_EVENTS);
  await done(cluster, 'c1', put('x', 'old'));
  const [atMs, forMs] = [cluster.nowMs, PING_EVERY_MS];
  const delayMs = ANSWER_WITHIN_MS + writes * ROUND_TRIP_MS;
  for (const from of store.servers)
    cluster.inject({ kind: 'link', atMs, forMs, from, to: 'c1', delayMs });
  await done(cluster, 'c1', get('x'), ', though the first answer is late');
  if (writer === 'c2') await done(cluster, 'c2', put('x', 'new'));
  else await writeOften(cluster, writes);
  for (const to of store.servers) cluster.cutOneWay('c1', to);
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(Math.max(atMs + delayMs - cluster.nowMs, 0) + 2 * forMs);
  const earlier = writes === 0 ? 'the read before it' : `a read ${writes + 1} commands earlier`;
  const how = read.answered
    ? `This read reached no server: 'old' is the result of ${earlier}`
    : `During this read, c1 got late answers to ${earlier}`;
  // A reader of part D answers only after it has written its value back.
  cluster.heal();
  for (let waitedMs = 0; !read.answered && waitedMs < ANSWER_WITHIN_MS; waitedMs += forMs)
    await cluster.runFor(forMs);
  cluster.expect(
    read.response?.result !== 'old',
    `c1 reads 'old' from x after ${writer === 'c1' ? 'it' : writer} has written 'new'. ${how}`,
    read,
    `An answer may arrive many commands later. ${NEW_NUMBERS}`,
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
  example({
    id,
    title: 'a read does not get the result of an earlier command of its client',
    reading: store.reading,
    guide:
      'Ask the servers anew for each read. The result of a command that was under way when the read came may be older than a write of another client.',
    run: async (subject) => {
      // A client that takes any answer fails the scenes below, too. Only this one shows why.
      for (const writes of [1, 2, 0]) await answerLate(store, subject, writes);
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
      await answerLate(store, subject, ONE_TURN_OF_A_BYTE);
    },
  });

export const queuedReads = {
  B: queuedRead('B37', storeOfB),
  C: queuedRead('C38', storeOfC),
  D: queuedRead('D21', storeOfD),
};
