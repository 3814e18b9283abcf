// Part C: one message makes the server store several answers.

import { labTest, type Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { ANSWER_WITHIN_MS, answeredInTurn, exchange, silence } from '../exchange.ts';
import { lastingExcess } from '../kept-answers.ts';
import { MOST_REMEMBERED } from '../memory.ts';
import { expectCountWhileARequestWaits } from './count-while-waiting.ts';

export const eachStoredAnswerIsTold = labTest<FirstContact>({
  id: 'C8',
  title: 'the server counts the answers to requests that have waited',
  reading: { work: 'lee-2015', section: 'Garbage collection' },
  guide: 'First make B7, C1 and C2 pass: this test reads the outputs of the server.',
  run: async (subject) => {
    const cluster = exchange(subject, { faults: [silence('c1', SERVER, 1)] });
    for (const amount of [1, 2, 3]) {
      cluster.request('c1', { kind: 'add', counter: 'apples', amount });
      await cluster.runFor(2);
    }
    await cluster.runUntil(() => cluster.outputs('added').length > 0, {
      withinMs: ANSWER_WITHIN_MS,
      what: 'the server makes an addition, though the first message was lost',
    });
    // A server that drops early requests has made only one addition.
    const made = cluster.outputs('added');
    const told = cluster.outputs('remembers').at(-1)?.data.answers ?? 0;
    cluster.expect(
      told >= made.length,
      `${SERVER} has made ${made.length} of the three additions, and c1 has no answer yet. By its outputs 'remembers', ${SERVER} keeps only ${told}`,
      made.at(-1),
      "Store the answer to each request, also to one that has waited. Say output('remembers', { answers }) after the last of them is stored.",
    );
    const tooSoon = cluster
      .outputs('remembers')
      .find(({ event, data }) => event < (made[0]?.event ?? 0) && data.answers > 0);
    cluster.expect(
      tooSoon === undefined,
      `${SERVER} has made no addition yet, and its output 'remembers' says ${tooSoon?.data.answers}`,
      tooSoon,
      "A request that waits for its turn has no answer yet. Count only the answers for output('remembers', { answers }).",
    );
    await expectAnEarlyRequestToConfirm(subject);
    await expectCountWhileARequestWaits(subject);
    await expectAReadingToCount(subject);
  },
});

/** Fails a server that keeps the answer to a reading, and does not count it. After the addition, it cannot read that value again. */
async function expectAReadingToCount(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { faults: [silence(SERVER, 'c1', 1000)] });
  cluster.request('c1', { kind: 'read', counter: 'apples' });
  await cluster.runFor(2);
  cluster.request('c1', { kind: 'add', counter: 'apples', amount: 1 });
  await cluster.runFor(8);
  // A client that sends one request at a time has not sent the addition yet.
  const [made] = cluster.outputs('added');
  const told = cluster.outputs('remembers').at(-1)?.data.answers ?? 0;
  cluster.expect(
    made === undefined || told >= 2,
    `${SERVER} has performed a reading and an addition, and c1 has neither answer. By its outputs 'remembers', ${SERVER} keeps ${told}, not 2`,
    made,
    "Keep the answer to a reading like that to an addition, and count it for output('remembers', { answers }).",
  );
}

/** The first request that can confirm some answers arrives before its turn, because the one before it is lost. */
async function expectAnEarlyRequestToConfirm(subject: Subject<FirstContact>): Promise<void> {
  const addition = { kind: 'add', counter: 'apples', amount: 1 } as const;
  const cluster = exchange(subject, { faults: [{ ...silence('c1', SERVER, 2), atMs: 1 }] });
  for (let count = 0; count <= MOST_REMEMBERED; count++) cluster.request('c1', addition);
  for (const atMs of [2, 20]) cluster.request('c1', addition, { atMs });
  await answeredInTurn(cluster, 'each addition is answered, though one was lost once');
  const excess = await lastingExcess(cluster, MOST_REMEMBERED, () => addition);
  cluster.expect(
    excess === undefined,
    `c1 has had all its answers, and ${SERVER} still remembers ${cluster.outputs('remembers').at(-1)?.data.answers}. One request had arrived before its turn`,
    cluster.delivered(({ node, atMs }) => node === SERVER && atMs > 20)[0],
    'First make B7 and C5 pass. Then use the confirmation in every message, also in a request that has to wait for its turn.',
  );
}
