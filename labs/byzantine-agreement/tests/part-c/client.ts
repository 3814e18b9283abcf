// A client with many requests, a long wait, and unusual replies.

import { explainedTest, type LabTest, labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Pbft } from '../../contract.ts';
import { type ClientRequest, type Reply, RETRY_MS } from '../../given.ts';
import { passedOnReply } from '../causes/passed-on-reply.ts';
import { AFTER_FALSE_COPIES, getsAfterFalseCopies, VERIFY_FIRST } from '../false-copies.ts';
import { CLIENT } from '../readings.ts';
import { replicas, Solo } from '../replicas.ts';
import { signAs } from '../signatures.ts';

/** The request that the client has sent last. */
function presentRequest(client: Solo, advice = 'First make C1 pass.'): ClientRequest {
  client.expectSent({ kind: 'request' }, 'it was asked to append', advice);
  return client.sent({ kind: 'request' })?.message as ClientRequest;
}

function reply(by: NodeId, timestamp: number, result: string, client = 'c1'): Reply {
  return signAs(by, { kind: 'reply', view: 0, client, timestamp, result });
}

const TEXTS = 'abbccc'.repeat(6).split('');
const SILENCE_MS = 25_000;

/** A request and its replies take a small part of a millisecond. A clock that counts microseconds still moves. */
const QUICK_MS = 0.01;

async function expectNewTimestamps(subject: Subject<Pbft>): Promise<void> {
  const puppets = ['s1', 's2', 's3', 's4', 'c2'];
  const cluster = replicas(subject, { puppets, network: { delayMs: QUICK_MS }, invariants: [] });
  let last = 0;
  for (const text of ['a', 'b', 'c']) {
    const asked = cluster.request('c1', { kind: 'append', text });
    const sent = () =>
      cluster.sent(({ message }) => message.kind === 'request' && message.text === text)[0];
    const what = `c1 sends its request for "${text}"`;
    await cluster.runUntil(() => sent() !== undefined, { withinMs: 2 * RETRY_MS, what });
    const act = cluster.need(sent(), what);
    const { timestamp } = act.message as ClientRequest;
    cluster.expect(
      timestamp > last,
      `c1 signed "${text}" with the timestamp ${timestamp}, which is not above ${last}. So replicas would not execute it. In this scene a message takes ${QUICK_MS} ms`,
      act,
      'Two requests may begin within one millisecond, so a clock may give both the same timestamp. Count the requests, or take at least the last timestamp plus 1.',
    );
    last = timestamp;
    for (const by of ['s1', 's2'])
      cluster.request(by, { kind: 'send', to: ['c1'], message: reply(by, timestamp, text) });
    await cluster.runUntil(() => asked.answered, {
      withinMs: RETRY_MS,
      what: `c1 answers, because s1 and s2 replied "${text}"`,
    });
  }
}

const longQueue = labTest<Pbft>({
  id: 'C14',
  title: 'a client works through a long queue in order, and never gives up',
  reading: CLIENT,
  guide:
    'Queue every request, also one with the same text as another. When you respond, send the oldest request of the queue.',
  run: async (subject) => {
    const client = new Solo(subject, 'c1');
    const asked = TEXTS.map((text, atMs) =>
      client.cluster.request('c1', { kind: 'append', text }, { atMs }),
    );
    await client.cluster.runFor(TEXTS.length + 10);
    for (const [at, operation] of asked.entries()) {
      const { timestamp } = presentRequest(client);
      const result = TEXTS.slice(0, at + 1).join('');
      await client.gets(reply('s1', timestamp, result), reply('s2', timestamp, result));
      client.cluster.expect(
        operation.answered,
        `c1 has not answered request ${at + 1} of its ${TEXTS.length}, although that is the oldest open one, and two replicas replied to the last one that c1 sent`,
        client.cluster.delivered().at(-1),
      );
    }

    const { cluster } = new Solo(subject, 'c1');
    cluster.request('c1', { kind: 'append', text: 'a' });
    // A client may back off.
    await cluster.runFor(3 * SILENCE_MS);
    const last = cluster.sent().at(-1);
    cluster.expect(
      last !== undefined && last.atMs >= SILENCE_MS,
      `c1 has no answer, but sent nothing from ${SILENCE_MS} to ${cluster.nowMs} ms`,
      last,
      'Repeat the request until it has an answer, however long that takes.',
    );
    await expectNewTimestamps(subject);
  },
});

/** Each round has one lie. A counter's timestamp 10 meets a reply for 1, and 11 meets one for c11 with 1. */
const ROUNDS = 11;

/** The rules object if the client counts a reply that only resembles the right one. */
async function expectWholeValues(subject: Subject<Pbft>): Promise<void> {
  const client = new Solo(subject, 'c1');
  let first: number | undefined;
  for (let round = 1; round <= ROUNDS; round++) {
    const asked = client.cluster.request('c1', { kind: 'append', text: 'a' });
    await client.gets();
    const { timestamp } = presentRequest(client);
    const result = 'a'.repeat(round);
    const digits = String(timestamp);
    first ??= timestamp;
    const lies = [
      reply('s4', timestamp, `${result.slice(1)}x`),
      reply('s4', timestamp, result.slice(1)),
      reply('s4', timestamp, `${result}a`),
      reply('s4', first, result),
      reply('s4', Number(digits.slice(1)), result, `c1${digits[0]}`),
      reply('s4', timestamp, result, 'c11'),
    ];
    await client.gets(
      reply('s1', timestamp, result),
      ...lies.filter((_, at) => at === (round - 1) % lies.length),
      reply('s2', timestamp, result),
    );
    client.cluster.expect(
      asked.answered,
      `c1 has not answered, although s1 and s2 replied "${result}"`,
      client.cluster.delivered().at(-1),
      'First make C6 and C14 pass. A reply that does not count changes nothing.',
    );
  }
}

const unusualReplies = labTest<Pbft>({
  id: 'C15',
  title: 'a reply counts for its signer and its timestamp, whatever its result',
  reading: CLIENT,
  guide:
    'A result may be any text. The empty one is falsy, and every plain object has the key "constructor": count the replies in a Map. A reply may also come before your first request.',
  run: async (subject) => {
    for (const text of ['', 'constructor']) {
      const client = new Solo(subject, 'c1');
      const asked = client.cluster.request('c1', { kind: 'append', text });
      await client.gets();
      const { timestamp } = presentRequest(
        client,
        'First make C1 pass. The empty text is falsy, but its request is like any other.',
      );
      // The rules object if the client counts a reply twice, one that a client has signed, or one for a later request.
      const first = reply('s1', timestamp, text);
      await client.gets(first);
      await client.getsFrom('s4', first, reply('c2', timestamp, text));
      await client.gets(reply('s4', timestamp + 1, text), reply('s2', timestamp, text));
      client.cluster.expect(
        asked.answered,
        `c1 has not answered, although s1 and s2 replied "${text}"`,
        client.cluster.delivered().at(-1),
      );
    }

    // A traitor replies before the first request.
    const client = await new Solo(subject, 'c1').gets(reply('s4', 0, 'a'));
    const asked = client.cluster.request('c1', { kind: 'append', text: 'a' });
    await client.gets();
    const { timestamp } = presentRequest(client);
    await getsAfterFalseCopies(client, reply('s1', timestamp, 'a'), reply('s2', timestamp, 'a'));
    client.cluster.expect(
      asked.answered,
      `c1 has not answered, although s1 and s2 replied "a"; ${AFTER_FALSE_COPIES}`,
      client.cluster.delivered().at(-1),
      VERIFY_FIRST,
    );
    await expectWholeValues(subject);
  },
});

const BUSY_MS = 10 * RETRY_MS;

/** Keeps a client busy, and expects it to repeat its request. A client may back off, so one repetition is enough. */
async function expectRetry(
  client: Solo,
  what: string,
  disturb: (timestamp: number) => unknown,
): Promise<void> {
  const { cluster } = client;
  cluster.request('c1', { kind: 'append', text: 'a' });
  await client.gets();
  const { timestamp } = presentRequest(client);
  const countSent = (): number => cluster.sent(({ node }) => node === 'c1').length;
  const first = countSent();
  while (countSent() === first && cluster.nowMs < BUSY_MS) {
    await disturb(timestamp);
    await cluster.runFor(RETRY_MS / 4);
  }
  cluster.expect(
    countSent() > first,
    `c1 has not repeated its request in ${BUSY_MS} ms, in which ${what}`,
    cluster.acts.at(-1),
  );
}

const busyClient = labTest<Pbft>({
  id: 'C17',
  title: 'neither further requests nor the replies of a traitor postpone a retry',
  reading: CLIENT,
  guide:
    'Repeat the request every RETRY_MS. Set that timer only when you send: setTimer replaces a running timer of the same name.',
  run: async (subject) => {
    const asked = new Solo(subject, 'c1');
    await expectRetry(asked, 'further requests kept coming', () =>
      asked.cluster.request('c1', { kind: 'append', text: 'b' }),
    );
    const told = new Solo(subject, 'c1');
    await expectRetry(told, 'only s1 replied, again and again', (timestamp) =>
      told.gets(reply('s1', timestamp, 'a')),
    );
  },
});

export const partCClient: readonly LabTest[] = [
  longQueue,
  explainedTest(unusualReplies, passedOnReply),
  busyClient,
];
