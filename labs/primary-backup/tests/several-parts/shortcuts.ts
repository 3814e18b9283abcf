// Parts B and C: a command seems to need less care, because it changes nothing or has an empty result.

import type { LabTest, Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { ANSWER_WITHIN_MS, answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { both, join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { cutOff, NEXT_VIEW_WITHIN_MS } from '../service.ts';
import { example } from '../test-kinds.ts';

/** Two equal appends and two puts of one key wait at s1 together. */
async function similarWrites(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await both(pair, subject, 4);
  cluster.cutOneWay('s1', 's2');
  const writes = [append('x', 'a'), append('x', 'a'), put('y', 'b'), put('y', 'c')].map(
    (command, index) => cluster.request(`c${index + 1}`, command),
  );
  await cluster.runFor(3 * PING_EVERY_MS);
  cluster.heal();
  for (const write of writes)
    await answerTo(cluster, write, ': two writes of that key waited together behind a cut');
  await expectValue(cluster, 'c1', 'x', 'aa', 'c1 and c2 each appended a, at the same time');
}

/** A put empties a key, and then s2 takes over. */
async function emptyAKey(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await both(pair, subject, 1);
  for (const value of ['old', '']) await done(cluster, 'c1', put('x', value));
  cluster.crash('s1');
  await expectValue(
    cluster,
    'c1',
    'x',
    '',
    'c1 wrote the empty text before s1 crashed',
    () =>
      'The empty text is a value like any other, although it is falsy. Both servers perform its put.',
  );
}

/** c1 knows only that s1 served alone. Since then, s2 has joined and has replaced s1. */
async function readAtTheFirstServer(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pair.begin(subject, 2);
  await done(cluster, 'c1', put('x', 'old'));
  cluster.heal();
  cluster.partition(['c1'], [pair.decider, 's2']);
  await join(pair, cluster, 's1', 's2');
  cutOff(cluster, 's1', 'c1');
  await pair.reach(cluster, 's2', null, `${pair.decider} hears nothing from s1`);
  await done(cluster, 'c2', put('x', 'new'));
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(4 * PING_EVERY_MS);
  cluster.expect(
    read.response?.result !== 'old',
    `c1 reads 'old' from x, which holds 'new'. c1 reaches only s1, which served alone at first, then was the ${pair.leader} before s2, and was replaced`,
    read,
    'A server needs a lease for each read that it answers alone, in any place. That no write of the key is under way there says nothing about the server that has replaced it.',
  );
}

const latePut = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title:
      'a write takes effect once, also an empty one, one of the present value, or one like another',
    reading: { work: 'lee-2015', section: 'completion record durability' },
    guide:
      "Remember every write, also a put and one that changed nothing: done again later, it undoes the write of another client. Tell a repeated command by its number, not by its result: '' is falsy. Do not merge or drop a waiting write because another one has the same key or value.",
    run: async (subject) => {
      for (const value of ['', 'old']) {
        const cluster = await both(pair, subject, 2);
        await done(cluster, 'c2', put('x', 'old'));
        await done(cluster, 'c1', get('x'));
        const [atMs, delayMs] = [cluster.nowMs, ANSWER_WITHIN_MS];
        cluster.inject({ kind: 'link', atMs, forMs: PING_EVERY_MS, from: 'c1', to: 's1', delayMs });
        await done(cluster, 'c1', put('x', value), ', though its first message is late');
        await done(cluster, 'c2', put('x', 'new'));
        await cluster.runFor(delayMs + 2 * PING_EVERY_MS);
        await expectValue(
          cluster,
          'c2',
          'x',
          'new',
          `c2 wrote it after c1 wrote '${value}', and then the first message of c1 reached s1`,
        );
      }
      await similarWrites(pair, subject);
      await emptyAKey(pair, subject);
    },
  });

const replacedLeader = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title: `a replaced ${pair.leader} answers no command alone, not even one that changes nothing`,
    reading: pair.reading,
    guide: `A ${pair.leader} cannot know that its store is up to date. So a put of the value that it holds, an append of the empty text and a read of a key that it lacks take the way of any other write or read.`,
    run: async (subject) => {
      // Each command has a cluster of its own, because some shortcuts are open only while no other command waits.
      for (const command of [put('x', 'old'), get('y'), append('x', '')]) {
        const cluster = await both(pair, subject, 2);
        await done(cluster, 'c1', put('x', 'old'));
        if (command.kind === 'get') await done(cluster, 'c1', command);
        await cluster.runFor(PING_EVERY_MS);
        cutOff(cluster, 's1', 'c1');
        await pair.reach(cluster, 's2', null, `${pair.decider} hears nothing from s1`);
        await done(cluster, 'c2', put(command.key, 'new'));
        const one = cluster.request('c1', command);
        await cluster.runFor(4 * PING_EVERY_MS);
        cluster.expect(
          !one.answered,
          `${one.node} reaches only s1, which was replaced, and answers its ${one.request.kind} of ${one.request.key} with '${one.response?.result ?? ''}'. At s2, that key holds 'new'`,
          one,
          cluster.sent(({ node, atMs }) => node === one.node && atMs >= one.invokedAtMs).length ===
            0
            ? `${one.node} sent no message for this command. A client cannot answer from what it remembers: another client may have written since.`
            : undefined,
        );
      }
      if (pair === pairOfC) await readAtTheFirstServer(pair, subject);
    },
  });

export const repeatedRead = example({
  id: 'B47',
  title: 'the retry of a read does not show a write that the backup lacks',
  reading: pairOfB.reading,
  guide:
    'Answer the retry of a read with its first result, or ask the backup again. The store of the primary may hold a write that never takes effect.',
  run: async (subject) => {
    const cluster = await both(pairOfB, subject, 3);
    for (const client of ['c1', 'c3']) await done(cluster, client, get('x'));
    cluster.cutOneWay('s1', 'c3');
    cluster.request('c3', get('x'));
    await cluster.runFor(2 * PING_EVERY_MS);
    cutOff(cluster, 's1', 'c1', 'c3');
    await pairOfB.reach(cluster, 's2', null, `${pairOfB.decider} hears nothing from s1`);
    cluster.request('c1', put('x', 'a'));
    await cluster.runFor(PING_EVERY_MS);
    cluster.heal();
    cutOff(cluster, 's1', 'c1', 'c3');
    await cluster.runFor(NEXT_VIEW_WITHIN_MS);
    await done(cluster, 'c2', get('x'));
    expectLinearizable(cluster);
  },
});

/** A write of the old chain reaches the replaced tail s2, and a read follows it at once. */
async function readAfterALateWrite(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await both(pairOfC, subject, 2);
  await done(cluster, 'c1', put('x', 'old'));
  const leaveS2 = (): void => {
    cluster.partition(['s2', 'c1'], [MASTER]);
    cluster.partition(['c1'], ['s1']);
  };
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [['s1', 's2']] });
  cluster.request('c2', put('y', 'other'));
  leaveS2();
  await pairOfC.reach(cluster, 's1', null, `${MASTER} hears nothing from s2`);
  await done(cluster, 'c2', put('x', 'new'));
  cluster.heal();
  leaveS2();
  await cluster.runFor(1);
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(4 * PING_EVERY_MS);
  cluster.expect(
    read.response?.result !== 'old',
    "c1 reads 'old' from x at the replaced tail s2, and x holds 'new'. A late write of the old chain had just reached s2",
    read,
    'Only the answer to a ping gives a lease. A message of another server may be old, and the master knows nothing of it.',
  );
}

const waitingRead = example({
  id: 'C42',
  title: 'a late answer of the master or a late write does not let a replaced tail answer a read',
  reading: { work: 'lampson-1996', section: 'leases' },
  guide:
    'Look at the lease at the moment of each answer, also for a read that has waited. The answer to an old ping brings a lease that is over already.',
  run: async (subject) => {
    const cluster = await both(pairOfC, subject, 2);
    await done(cluster, 'c1', put('x', 'old'));
    const delayMs = NEXT_VIEW_WITHIN_MS;
    cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: MASTER, to: 's2', delayMs });
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.cutOneWay('s2', MASTER);
    cluster.partition(['c1'], [MASTER, 's1']);
    await pairOfC.reach(cluster, 's1', null, `${MASTER} hears nothing from s2`);
    await done(cluster, 'c2', put('x', 'new'));
    cluster.request('c1', get('x'));
    await cluster.runFor(delayMs);
    expectLinearizable(cluster);
    await readAfterALateWrite(subject);
  },
});

export const shortcuts = {
  B: [latePut('B39', pairOfB), replacedLeader('B40', pairOfB)],
  C: [latePut('C40', pairOfC), replacedLeader('C41', pairOfC), waitingRead],
};
