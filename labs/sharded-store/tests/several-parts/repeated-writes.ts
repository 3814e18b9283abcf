// Scenes in which a write arrives again after a later write to its key.

import { labTest, type Operation, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { type Append, type Put, serversOf, TICK_MS } from '../../given.ts';
import { whyUnanswered } from '../causes/stall.ts';
import { doneWithLateCopy } from './late-copy.ts';
import { KEY, moveTo, NEIGHBOUR, storeWithShard } from '../one-shard.ts';
import { ANSWER_WITHIN_MS, answerTo, done, expectValue, get, put, type Store } from '../store.ts';
import {
  expectOnceAfterManyClients,
  expectOnceAfterManyMoves,
  expectOnceAfterManyWrites,
  expectRepeatedGet,
} from './old-answers.ts';

const LATE_MS = 600;
const FIRST_RESULT =
  'The result of a put is its own value. Answer a retry with the stored result, even if that is the empty text.';

/**
 * Lets g1 perform a write whose answer is lost. Then `other` reads the new value and overwrites it with `later`. `hasHappened` is false if `other` never saw
 * the new value: then the write may still take effect.
 */
async function overwritten(
  cluster: Store,
  write: Put | Append,
  { client, other }: { client: string; other: string },
): Promise<{ asked: Operation<ShardedStore>; hasHappened: boolean }> {
  const read = (): Promise<string> => done(cluster, get(write.key), { client: other });
  const before = await read();
  for (const server of serversOf('g1', cluster.nodes)) cluster.cutOneWay(server, client);
  const asked = cluster.request(client, write);
  let hasHappened = false;
  for (let tries = 0; tries < 5 && !hasHappened; tries++) {
    await cluster.runFor(TICK_MS);
    hasHappened = (await read()) !== before;
  }
  await done(cluster, put(write.key, 'later'), { client: other });
  return { asked, hasHappened };
}

export const repeatedPut = labTest<ShardedStore>({
  id: 'B10',
  title: 'a put that arrives again undoes no later write',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'A second put does harm if somebody has written in between. Compare the number of a put with the last one of its client, as you do for an append. An empty result is an answer, too.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1'], 2);
    for (const value of ['2', '']) {
      const clients = { client: 'c1', other: 'c2' };
      const { asked, hasHappened } = await overwritten(
        cluster,
        { kind: 'put', key: KEY, value },
        clients,
      );
      cluster.heal();
      const result = await answerTo(cluster, asked);
      const why = `c1 put '${value}', and the answer was lost. c2 read that value and overwrote it. Then c1 repeated its put`;
      if (hasHappened) await expectValue(cluster, KEY, 'later', why, 'c2');
      cluster.expect(result === value, `${why}, and answers '${result}'`, asked, FIRST_RESULT);
    }
    await doneWithLateCopy(cluster, put(KEY, '3'), LATE_MS);
    await done(cluster, put(KEY, '4'));
    await cluster.runFor(LATE_MS);
    await expectValue(
      cluster,
      KEY,
      '4',
      'c1 put 3 and then 4, and a copy of the first put arrived last',
      'c2',
    );
  },
});

const CLIENTS = 20;

/** Enough for a number with two digits, whether a client counts from 0 or from 1. */
const EARLIER_COMMANDS = 12;

const WHOLE_NAMES =
  "Keep the answers of each client under its whole name. 'c11' begins with 'c1', and without a separator, command 11 of c1 and command 1 of c11 are both 'c111'.";

/** No names are alike here, so a failure of the next scene is about the names. */
async function expectOnceAfterOtherPut(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1'], 2);
  const write = { kind: 'append', key: KEY, value: '2' } as const;
  const { asked, hasHappened } = await overwritten(cluster, write, { client: 'c2', other: 'c1' });
  cluster.heal();
  const result = await answerTo(cluster, asked);
  cluster.expect(
    !hasHappened || result === '12',
    `c2 appended 2, and the answer was lost. c1 read 12 and put later. Then c2 repeated its append, and answers '${result}'`,
    asked,
    'Answer a retry with the stored result. A later write of another client must not remove it, even if that write replaces the value.',
  );
}

/** The name of c11 begins with that of c1, and so may the key under which a group stores its answer. */
async function expectClientsToldApart(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1'], 11);
  for (let count = 0; count < EARLIER_COMMANDS; count++) await done(cluster, put(KEY, '1'));
  const write = { kind: 'append', key: KEY, value: '2' } as const;
  const { asked, hasHappened } = await overwritten(cluster, write, { client: 'c11', other: 'c1' });
  cluster.heal();
  const story = `c1 had more than ${EARLIER_COMMANDS} commands performed. Then c11 sent its first one, an append of 2, and heard nothing for a while`;
  await cluster.runUntil(() => asked.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `c11 has an answer: ${story}`,
    cause: () => {
      const found = whyUnanswered(cluster, asked);
      const advice = `${WHOLE_NAMES} ${found?.advice ?? ''}`.trim();
      return { sentence: `c11 has not answered ${asked.id}`, at: asked, ...found, advice };
    },
  });
  const result = await answerTo(cluster, asked);
  cluster.expect(
    result === '12' || (!hasHappened && result === 'later2'),
    `${story}. Meanwhile c1 read ${hasHappened ? '12' : '1'} and put later. c11 answers '${result}'`,
    asked,
    `${WHOLE_NAMES} Answer a retry with the stored result.`,
  );
}

export const retryAmongMany = labTest<ShardedStore>({
  id: 'B15',
  title: 'a group recognizes a retry after many other commands, and after minutes',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'Keep the last answer of every client, under its whole name. A client may repeat its command at any later time.',
  run: async (subject) => {
    await expectOnceAfterOtherPut(subject);
    await expectClientsToldApart(subject);
    const cluster = await storeWithShard(subject, ['g1'], CLIENTS + 1);
    const write = { kind: 'append', key: KEY, value: '2' } as const;
    const { asked, hasHappened } = await overwritten(cluster, write, { client: 'c1', other: 'c2' });
    // A retry now would make c1 the most recent client again.
    for (const server of serversOf('g1', cluster.nodes)) cluster.cutOneWay('c1', server);
    const others = Array.from({ length: CLIENTS }, (_, at) =>
      cluster.request(`c${at + 2}`, put(NEIGHBOUR, '1')),
    );
    for (const other of others) await answerTo(cluster, other);
    cluster.heal();
    await answerTo(cluster, asked);
    const why = `c1 appended 2, and the answer was lost. c2 overwrote the key, and ${CLIENTS} clients wrote to the shard. Then c1 repeated its append`;
    if (hasHappened) await expectValue(cluster, KEY, 'later', why, 'c2');
    await expectRepeatedGet(subject);
    await expectOnceAfterManyWrites(subject);
    await expectOnceAfterManyClients(subject);
  },
});

export const emptyAnswerMoves = labTest<ShardedStore>({
  id: 'C30',
  title: 'an empty answer moves with its shard, and a repeated get has its result',
  reading: { work: 'lee-2015', section: 'retry rendezvous' },
  guide:
    'First make C4 pass. Send a stored answer with the shard even if it is the empty text. A command that has waited for its shard has to be compared with these answers, too.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1', 'g2'], 2);
    const write = { kind: 'put', key: KEY, value: '' } as const;
    const { asked, hasHappened } = await overwritten(cluster, write, { client: 'c1', other: 'c2' });
    await moveTo(cluster, 'g2');
    cluster.heal();
    const result = await answerTo(cluster, asked);
    const why =
      'c1 put the empty text, and the answer was lost. c2 overwrote the key. The shard moved to g2, where c1 repeated its put';
    if (hasHappened) await expectValue(cluster, KEY, 'later', why, 'c2');
    cluster.expect(result === '', `${why}. c1 answers '${result}'`, asked, FIRST_RESULT);
    await expectRepeatedGet(subject, 'g2');
  },
});

export const answersTravelOn = labTest<ShardedStore>({
  id: 'C26',
  title: 'a put and an append are not performed again after their shard has moved several times',
  reading: { work: 'lee-2015', section: 'retry rendezvous' },
  guide:
    'Send the stored answers of all clients with the shard: those to puts too, and those that came with the shard from an earlier group.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1', 'g2', 'g3'], CLIENTS + 2);
    const writes = [
      ['c1', { kind: 'append', key: KEY, value: '2' }],
      ['c2', { kind: 'put', key: NEIGHBOUR, value: '2' }],
    ] as const;
    const open = [];
    for (const [client, write] of writes) {
      open.push({ write, ...(await overwritten(cluster, write, { client, other: 'c3' })) });
      for (const group of ['g1', 'g2', 'g3'])
        for (const server of serversOf(group, cluster.nodes)) cluster.cutOneWay(client, server);
    }
    const others = Array.from({ length: CLIENTS }, (_, at) =>
      cluster.request(`c${at + 3}`, put(KEY, 'later')),
    );
    for (const other of others) await answerTo(cluster, other);
    await moveTo(cluster, 'g2');
    await moveTo(cluster, 'g3');
    cluster.heal();
    for (const { write, asked, hasHappened } of open) {
      await answerTo(cluster, asked);
      const why = `g1 performed the ${write.kind} of ${asked.node}, and the answer was lost. c3 overwrote the key, and ${CLIENTS} clients wrote to the shard. The shard moved to g2 and on to g3, where ${asked.node} repeated its ${write.kind}`;
      if (hasHappened) await expectValue(cluster, write.key, 'later', why, 'c3');
    }
    await expectOnceAfterManyMoves(subject);
  },
});
