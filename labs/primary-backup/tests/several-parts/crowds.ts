// Parts B to D: many clients, and many requests to one client.

import type { LabTest, Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { queuedRetries } from '../causes/backlog.ts';
import { explained } from '../causes/explained.ts';
import { unfinishedCopy } from '../causes/unsent-state.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { MANY_EVENTS } from '../long-runs.ts';
import { join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { reachOnly, registers } from '../part-d.ts';
import { type Asked, cutOff, NEXT_VIEW_WITHIN_MS, type Service } from '../service.ts';
import { type AnyStore, expectAnswer, storeOfB, storeOfC, storeOfD } from '../stores.ts';
import { interruptACopy } from './interrupted-copy.ts';
import { example } from '../test-kinds.ts';

/** More than 64, a likely limit of a list. */
const MANY = 70;

/** More than 100, a likely limit of a table. The clients after the first `MANY` write one after the other. */
const WRITERS = 104;

/** This client misses the answer to its write, and is cut off while the others write. */
const ABSENT = `c${WRITERS + 1}`;

async function writeAndLeave(cluster: Service): Promise<Asked> {
  await done(cluster, ABSENT, get('z'));
  for (const server of ['s1', 's2']) cluster.cutOneWay(server, ABSENT);
  const write = cluster.request(ABSENT, append('z', 'a'));
  await cluster.runFor(PING_EVERY_MS);
  cutOff(cluster, ABSENT);
  return write;
}

async function returnAndRepeat(cluster: Service, write: Asked): Promise<void> {
  for (let at = MANY + 1; at <= WRITERS; at++) await done(cluster, `c${at}`, put(`y${at}`, 'b'));
  cluster.heal();
  const result = await answerTo(cluster, write, ' once the network has healed');
  cluster.expect(
    result !== 'aa',
    `${ABSENT} appended a once, and is told that z holds 'aa'. Its first answer was lost, and ${WRITERS} other clients wrote before it could ask again`,
    write,
    'A server keeps the last answer to every client, however many there are. Any of them may still repeat its command.',
  );
}

/** s2 copies the large state over a link that loses messages at first, and takes over. */
async function copyAll(pair: Pair, cluster: Service, writes: readonly Asked[]): Promise<void> {
  cutOff(cluster, 's2');
  await pair.reach(cluster, 's1', null, `${pair.decider} hears nothing from s2`);
  cluster.heal();
  const [atMs, forMs] = [cluster.nowMs, NEXT_VIEW_WITHIN_MS / 2];
  cluster.inject({ kind: 'link', atMs, forMs, from: 's1', to: 's2', lossProbability: 0.5 });
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  await join(pair, cluster, 's1', 's2');
  await done(cluster, 'c2', get('z'), ': s2 had time to copy the state');
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.crash('s1');
  for (const { node, request, response } of writes.filter((_, at) => at % 7 === 6)) {
    await expectValue(
      cluster,
      'c2',
      request.key,
      response?.result ?? '',
      `${node} wrote it. Then s2 copied a large state while messages were lost, and took over`,
      () =>
        'A copy has every key. If the state travels in several messages, any of them may be lost: the copy is whole only when all of them have arrived.',
    );
  }
}

/** A client may have many commands under way at once. It hears no answer for a while, and repeats them all. */
async function repeatMany(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pair.begin(subject, 1);
  await done(cluster, 'c1', get('z'));
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, forMs: PING_EVERY_MS, links: [['s1', 'c1']] });
  const writes = Array.from({ length: MANY }, (_, at) =>
    cluster.request('c1', append(`x${at + 1}`, 'a')),
  );
  const situation = `c1 got ${MANY} requests at once, and the first answers of s1 were lost`;
  for (const write of writes) {
    await expectAnswer(cluster, write, situation);
    cluster.expect(
      write.response?.result === 'a',
      `c1 appended a once, and is told that ${write.request.key} holds '${write.response?.result}'. ${situation}`,
      write,
      'A server keeps the answer to each command that its client may still repeat. If a client has many commands under way, the last few answers are not enough.',
    );
  }
}

const crowd = (id: string, store: AnyStore, pair?: Pair): LabTest =>
  example({
    id,
    title: `${MANY} writes of one client all count, and so do those of ${MANY} clients${pair ? ', once and after a copy' : ''}`,
    reading: store.reading,
    guide:
      'Drop nothing from a queue or a list because it is long. If a client has several commands under way, a later one does not show that the earlier ones are answered. Keep the name of a client and the number of its command apart: joined, c1 with 11 is c11 with 1.',
    run: async (subject) => {
      const cluster = await store.begin(subject, pair ? WRITERS + 1 : MANY, MANY_EVENTS);
      const unanswered = pair && (await writeAndLeave(cluster));
      const numbers = Array.from({ length: MANY }, (_, index) => index + 1);
      const queued = numbers.map((at) => cluster.request('c1', put(`x${at}`, `a${at}`)));
      for (const write of queued)
        await expectAnswer(cluster, write, `c1 got ${MANY} requests at once, and one still waits`);
      cluster.partition(['s1'], ['s2']);
      const writes = numbers.map((at) => cluster.request(`c${at}`, put(`y${at}`, `b${at}`)));
      await cluster.runFor(3 * PING_EVERY_MS);
      cluster.heal();
      if (unanswered) cutOff(cluster, ABSENT);
      for (const write of writes)
        await expectAnswer(cluster, write, `${MANY} clients wrote at once, and one still waits`);
      for (const { node, request } of writes.slice(9, 12))
        await expectValue(cluster, 'c2', request.key, `b${node.slice(1)}`, `${node} wrote it`);
      if (unanswered) await returnAndRepeat(cluster, unanswered);
      expectLinearizable(cluster);
      if (pair === undefined) return;
      await copyAll(pair, cluster, [...queued, ...writes]);
      await interruptACopy(pair, subject);
      await repeatMany(pair, subject);
    },
  });

const longNames = example({
  id: 'D23',
  title: 'the writes of c1 and c11 have one order',
  reading: storeOfD.reading,
  guide:
    'Compare the numbers first, and the whole names of the writers only if the numbers are equal. A name may have more than one digit.',
  run: async (subject) => {
    for (const [one, other] of [
      ['c1', 'c11'],
      ['c11', 'c1'],
    ] as const) {
      const cluster = registers(subject, { clients: 11 });
      await done(cluster, one, put('x', 'a'));
      await done(cluster, other, put('x', 'b'));
      await expectValue(cluster, 'c2', 'x', 'b', `${other} wrote it after the write of ${one}`);
      cluster.cutOneWay(one, 's1');
      cluster.cutOneWay(other, 's3');
      const writes = [cluster.request(one, put('y', 'a')), cluster.request(other, put('y', 'b'))];
      for (const write of writes) await answerTo(cluster, write);
      for (const server of ['s3', 's1']) {
        reachOnly(cluster, 's2', server);
        await done(cluster, 'c2', get('y'));
      }
      expectLinearizable(cluster);
    }
  },
});

export const crowds = {
  B: explained([crowd('B38', storeOfB, pairOfB)], queuedRetries, unfinishedCopy),
  C: explained([crowd('C39', storeOfC, pairOfC)], unfinishedCopy),
  D: [crowd('D22', storeOfD), longNames],
};
