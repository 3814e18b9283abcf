// Parts B and C: the values of a store do not tell which answers a copy needs.

import type { LabTest, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { MANY_EVENTS } from '../long-runs.ts';
import { both, join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { cutOff, type Service } from '../service.ts';
import { example } from '../test-kinds.ts';

/** More than 100, a likely size of a piece. */
const CLIENTS = 103;

/** This client writes before all others. */
const EARLY = `c${CLIENTS + 1}`;

/** s1 serves alone, and x holds 'a'. `writer` appends to it and misses the answer, c1 restores the value, and `writer` repeats its append at s2. The clients in `absent` stay cut off as long as `writer`, and `checkAbsent` runs when they are back. */
async function repeatAfterACopy(
  pair: Pair,
  cluster: Service,
  writer: NodeId,
  situation: string,
  absent: readonly NodeId[] = [],
  checkAbsent?: () => Promise<void>,
): Promise<void> {
  await done(cluster, writer, get('x'));
  cluster.cutOneWay('s1', writer);
  const write = cluster.request(writer, append('x', 'b'));
  await cluster.runFor(2 * PING_EVERY_MS);
  // A write that s1 has not performed yet may still take effect later.
  if ((await done(cluster, 'c1', get('x'))) !== 'ab') return;
  await done(cluster, 'c1', put('x', 'a'));
  cluster.heal();
  cutOff(cluster, writer, ...absent);
  await join(pair, cluster, 's1', 's2');
  await done(cluster, 'c1', get('x'), ': s2 had time to copy the state');
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.crash('s1');
  await cluster.runFor(PING_EVERY_MS);
  cluster.heal();
  await answerTo(cluster, write, ': its first answer was lost, and s2 has taken over');
  await checkAbsent?.();
  const why = `c1 wrote it after it had read the append of ${writer}. Then s2 copied ${situation}, and took over. ${writer} had missed its answer, and repeated the append`;
  await expectValue(cluster, 'c1', 'x', 'a', why);
}

async function copyEqualValues(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await both(pair, subject, 2);
  await done(cluster, 'c1', put('x', 'a'));
  cutOff(cluster, 's2');
  await pair.reach(cluster, 's1', null, `${pair.decider} hears nothing from s2`);
  await repeatAfterACopy(pair, cluster, 'c2', 'a state with the values that it had already');
}

async function copyManyAnswers(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pair.begin(subject, CLIENTS + 1, MANY_EVENTS);
  // A copy may lack the oldest answers or the newest. So the first client misses an answer, and so does the last.
  await done(cluster, EARLY, get('x'));
  cluster.cutOneWay('s1', EARLY);
  const early = cluster.request(EARLY, append('x', 'e'));
  await cluster.runFor(2 * PING_EVERY_MS);
  cutOff(cluster, EARLY);
  const isPerformed = (await done(cluster, 'c1', get('x'))) === 'e';
  // A write that has not taken effect must not do so in the middle of the next scene.
  if (!isPerformed) return;
  for (let at = 1; at < CLIENTS; at++) await done(cluster, `c${at}`, put('x', 'a'));
  await repeatAfterACopy(
    pair,
    cluster,
    `c${CLIENTS}`,
    `a state with one key and ${CLIENTS + 1} clients`,
    [EARLY],
    async () => {
      const result = await answerTo(cluster, early, ': its answer was lost, and s2 has taken over');
      cluster.expect(
        result === 'e',
        `${EARLY} appended e to the empty x, and is told that x holds '${result}'. It missed the first answer, and ${CLIENTS} other clients wrote. Then s2 copied the state, took over, and got the append again`,
        early,
        'A copy has the last answer to every client, also to one that has been quiet for long. Any of them may still repeat its command.',
      );
    },
  );
}

/** A client may have several writes under way. It misses all their answers, and can repeat them only at s2. */
async function copyAnswersToOneClient(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pair.begin(subject, 1);
  await done(cluster, 'c1', get('x'));
  cluster.cutOneWay('s1', 'c1');
  const writes = ['x', 'y', 'z'].map((key) => cluster.request('c1', append(key, 'a')));
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.heal();
  cutOff(cluster, 'c1');
  await join(pair, cluster, 's1', 's2');
  cluster.crash('s1');
  cluster.heal();
  const situation =
    'c1 got three requests at once, and heard no answer of s1. Then s2 copied the state, and took over';
  for (const write of writes) {
    const result = await answerTo(cluster, write, `. ${situation}`);
    cluster.expect(
      result === 'a',
      `c1 appended a once, and is told that ${write.request.key} holds '${result}'. ${situation}`,
      write,
      'A copy has the answer to each write that a client may still repeat. If a client has several writes under way, its last answer is not enough.',
    );
  }
}

const everyAnswer = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title: 'a copy has every answer, also if the store looks unchanged or has only one key',
    reading: pair.reading,
    guide:
      'A copy has each answer that a client may still wait for. Two servers with equal values may still have different answers. If the state travels in pieces, the answers may need more pieces than the keys.',
    run: async (subject) => {
      await copyEqualValues(pair, subject);
      await copyManyAnswers(pair, subject);
      await copyAnswersToOneClient(pair, subject);
    },
  });

export const copiedAnswers = { B: everyAnswer('B60', pairOfB), C: everyAnswer('C53', pairOfC) };
