import {
  explained,
  explainedStops,
  explainedTest,
  labTest,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { FirstContact } from '../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../given.ts';
import { bareResponse } from './causes/bare-response.ts';
import { pauseOverflows } from './causes/computed-pauses.ts';
import { smallestOfNone } from './causes/confirmations.ts';
import {
  copyGetsNoText,
  copyIsTakenForOld,
  retryLacksAField,
  retryLacksTheRequest,
  whyLateRepliesFail,
} from './causes/copies.ts';
import { endlessExchange } from './causes/endless-exchange.ts';
import { firstEchoLacksAValue } from './causes/first-echo.ts';
import { eachTimerRepeatsAll, retriesAtOnce } from './causes/floods.ts';
import { namedTimerSendsNothing } from './causes/idle-timers.ts';
import { LONGEST_PAUSE_MS, longFirstTimer } from './causes/long-timer.ts';
import {
  adviceOnSilentClient,
  adviceOnSilentServer,
  hasLostAnId,
  whyLate,
  whyStarved,
  whyUnanswered,
} from './causes/missing-step.ts';
import { retryHasItsNumberAsText } from './causes/number-as-text.ts';
import { copyAfterADeletion } from './causes/old-copies.ts';
import { answeredStaysInTheQueue, queueIsEmpty } from './causes/queues.ts';
import { clientGotARequest } from './causes/receivers.ts';
import { replyHasAnotherNumber, retryIsANewRequest, timerFindsNothing } from './causes/retries.ts';
import {
  clientsShareTheirNumbers,
  forgotForAnotherClient,
  secondClientHasNoRecord,
} from './causes/silent-server.ts';
import {
  ANSWER_WITHIN_MS,
  answered,
  ask,
  exchange,
  type Exchange,
  silence,
  slowness,
} from './exchange.ts';
import { expectNoLeak, isLeaking } from './leaks.ts';
import { largestGrowth, sizeOf } from './memory.ts';
import { expectAnyText, expectEmptyEcho, expectEmptyEchoAgain } from './part-a/any-text.ts';
import { expectRepliesCauseNoRetries } from './part-a/hasty-retries.ts';
import { aPartitionOnlyDelays } from './part-a/long-partitions.ts';
import { expectEcho, noEchoIsMixedUp } from './part-a/own-answers.ts';
import { everyRequestIsAnswered } from './part-a/property.ts';
import { expectTwoRequestsKeptApart } from './part-a/two-requests.ts';

// Part A: a request that survives loss.

const aRequestIsAnswered = labTest<FirstContact>({
  id: 'A1',
  title: 'a request is answered with what the server said',
  reading: {
    work: 'birrell-nelson-1984',
    section: 'Packet-Level Transport Protocol: Simple Calls',
  },
  guide:
    'In Client.onRequest, send the request to the server. In Server.onMessage, send the answer back. ' +
    'In Client.onMessage, respond to the request that it answers.',
  run: async (subject) => {
    const cluster = exchange(subject, { invariants: [noEchoIsMixedUp] });
    const hello = cluster.request('c1', { kind: 'echo', text: 'hello' });
    const world = cluster.request('c1', { kind: 'echo', text: 'world' });
    await cluster.runFor(ROUND_TRIP_MS + 1);
    // The test has failed already if an id is lost. The timer of that request may cause an error that hides the loss.
    if (!hasLostAnId(cluster)) await cluster.runFor(1000 - cluster.nowMs);
    // Nothing is lost here, so the first message that is missing shows which handler to write next.
    const asked = cluster.delivered(({ node }) => node === SERVER);
    cluster.expect(
      asked.length > 0,
      `c1 was asked for two echoes, and no word of it came to ${SERVER}`,
      world,
      adviceOnSilentClient(cluster),
    );
    const [reply] = cluster.delivered(({ node }) => node === 'c1');
    cluster.expect(
      reply !== undefined,
      `${SERVER} was asked by c1, and no word of it came back`,
      asked[0],
      adviceOnSilentServer(cluster),
    );
    // A wrong answer to one request may be the reason why the other has none.
    for (const operation of [hello, world]) if (operation.answered) expectEcho(cluster, operation);
    for (const operation of [hello, world]) {
      const tookMs = (operation.answeredAtMs ?? Infinity) - operation.invokedAtMs;
      if (tookMs <= ROUND_TRIP_MS) continue;
      const why = operation.answered ? whyLate : whyUnanswered;
      const { sentence, at, advice } = why(cluster, operation);
      cluster.expect(false, sentence, at, advice);
    }
    await expectEmptyEcho(subject);
    await expectAnyText(subject);
  },
});

const aLostRequestIsSentAgain = labTest<FirstContact>({
  id: 'A2',
  title: 'a request that is lost is sent again',
  reading: { work: 'rotem-gal-oz-2006', section: 'The network is reliable' },
  guide:
    'Nobody tells the client that its request was lost. Set a timer when you send it, and send it ' +
    'again in onTimer, until it is answered.',
  run: async (subject) => {
    const cluster = exchange(subject, { faults: [silence('c1', SERVER, 100)] });
    const hello = cluster.request('c1', { kind: 'echo', text: 'hello' });
    await answered(
      cluster,
      'a request is answered, though all that c1 sent in the first 100 ms was lost',
      hello,
    );
    expectEcho(cluster, hello);
    await expectProgressUnderLoad(subject);
  },
});

/** Loses the first request and makes more, each before a timer can fire. New requests must not delay the retry of the first. */
async function expectProgressUnderLoad(subject: Subject<FirstContact>): Promise<void> {
  const everyMs = ROUND_TRIP_MS / 2;
  const cluster = exchange(subject, { faults: [silence('c1', SERVER, 1)] });
  const first = cluster.request('c1', { kind: 'echo', text: 'first' });
  for (let count = 2; count <= 3000 / everyMs && !first.answered; count++) {
    await cluster.runFor(everyMs);
    cluster.request('c1', { kind: 'echo', text: `text ${count}` });
  }
  const { sentence, at, advice } = longFirstTimer(cluster) ?? whyStarved(cluster, first);
  cluster.expect(
    first.answered,
    `the first request of c1 was lost, and is not answered after ${cluster.nowMs} ms, in which c1 was asked ` +
      `something else every ${everyMs} ms${sentence}`,
    at,
    advice,
  );
}

const aLostReplyIsAskedForAgain = labTest<FirstContact>({
  id: 'A3',
  title: 'a reply that is lost is asked for again',
  reading: { work: 'waldo-1994', section: 'Partial Failure and Concurrency' },
  guide:
    'To the client, a lost reply looks exactly like a lost request: so it does the same, it asks ' +
    'again. The server must answer every copy that reaches it, not only the first.',
  run: async (subject) => {
    const cluster = exchange(subject, { faults: [silence(SERVER, 'c1', 100)] });
    const hello = cluster.request('c1', { kind: 'echo', text: 'hello' });
    await answered(
      cluster,
      `a request is answered, though all that ${SERVER} sent in the first 100 ms was lost`,
      hello,
    );
    expectEcho(cluster, hello);
    const slow = exchange(subject, { network: { delayMs: 10 * ROUND_TRIP_MS } });
    const late = slow.request('c1', { kind: 'echo', text: 'late' });
    await slow.runUntil(() => late.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: 'a request is answered by whichever reply comes, though each takes longer than the client waits',
      cause: () => whyLateRepliesFail(slow, late),
    });
    expectEcho(slow, late);
    await expectEmptyEchoAgain(subject);
  },
});

const anAnswerEndsTheRetries = labTest<FirstContact>({
  id: 'A4',
  title: 'a client retries only when an answer is overdue, and forgets an answered request',
  reading: {
    work: 'birrell-nelson-1984',
    section: 'Packet-Level Transport Protocol: Simple Calls',
  },
  guide:
    'Wait for longer than ROUND_TRIP_MS before you try again, and when the answer comes, cancel the ' +
    'timer of that request. Keep one timer for each request, under a name of its own.',
  run: async (subject) => {
    const cluster = exchange(subject, { clients: 2, network: { delayMs: ROUND_TRIP_MS / 2 } });
    const operations = Array.from({ length: 10 }, (_, index) =>
      cluster.request(index % 2 === 0 ? 'c1' : 'c2', { kind: 'echo', text: `text ${index}` }),
    );
    await answered(cluster, 'all ten requests are answered', ...operations);
    const answeredAtMs = cluster.nowMs;
    await cluster.runFor(5000);
    // A client may confirm each answer with a separate message, at once or on a timer, and the server may reply to that.
    const fromServer = cluster.sent(({ node }) => node === SERVER);
    const fromClients = cluster.sent(({ node }) => node !== SERVER);
    const late = fromClients.filter(({ atMs }) => atMs > answeredAtMs + ROUND_TRIP_MS);
    const hasEnded = late.every(({ atMs }) => atMs <= answeredAtMs + LONGEST_PAUSE_MS);
    const endless = hasEnded ? undefined : endlessExchange(cluster);
    cluster.expect(
      hasEnded,
      `the clients sent ${late.length} more messages in the 5 seconds after all requests were answered: ` +
        (endless?.sentence ?? 'an answer ends the retries of its request'),
      endless?.at ?? late[0],
      endless?.advice,
    );
    const early = fromClients[2 * operations.length];
    cluster.expect(
      early === undefined,
      `the clients sent ${fromClients.length} messages for ${operations.length} requests of which none ` +
        `was lost: a reply may take ${ROUND_TRIP_MS} ms, so a retry before that is one for nothing`,
      early,
      adviceOnExtraMessages(cluster),
    );
    cluster.expect(
      fromServer.length <= fromClients.length,
      `${SERVER} sent ${fromServer.length} messages, and the clients sent it only ${fromClients.length}`,
      fromServer[fromClients.length],
      'Let the server send one reply for each message that it gets, to the sender of that message.',
    );
    await expectSecondReplyIgnored(subject);
    await expectSecondReplyAnswersNoOther(subject);
    await expectRequestsForgotten(subject);
    await expectNoEarlyRetry(subject);
    await expectTwoRequestsKeptApart(subject);
    await expectRepliesCauseNoRetries(subject);
    await expectNoLeak(subject, 'A', 'c1');
  },
});

/** Advice for clients that send too much for their requests, before any timer or reply. */
function adviceOnExtraMessages(cluster: Exchange): string | undefined {
  const requested = new Set(
    cluster.acts.flatMap(({ kind, event }) => (kind === 'requested' ? [event] : [])),
  );
  const extra = cluster
    .sent(({ event }) => requested.has(event))
    .find(({ event }, at, all) => all[at - 1]?.event === event);
  if (extra === undefined) return undefined;
  return `${extra.node} sent several messages for one new request at #${extra.event}. Let onRequest send only the new request, once, and only to the server. Older requests wait for their timers.`;
}

/** Before the first reply, a client has nothing to confirm. So its second message is a retry. */
async function expectNoEarlyRetry(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { network: { delayMs: ROUND_TRIP_MS / 2 } });
  await ask(cluster, 'c1', { kind: 'echo', text: 'hello' });
  const [reply] = cluster.delivered(({ node }) => node === 'c1');
  const [, retry] = cluster.sent(({ node, event }) => node === 'c1' && event < (reply?.event ?? 0));
  cluster.expect(
    retry === undefined,
    `c1 asked again at ${retry?.atMs} ms, though nothing was lost: a reply may take ${ROUND_TRIP_MS} ms`,
    retry,
    retry?.atMs === 0 &&
      cluster.acts.some(({ kind, event }) => kind === 'timer' && event === retry.event)
      ? 'The first timer was set to 0 ms. If the pause grows with a count of attempts, that count is 0 at first: the first pause has to be longer than ROUND_TRIP_MS, too.'
      : undefined,
  );
}

/** Fails a client that throws or responds again when a reply comes for a request that is answered. The simulator reports both. */
async function expectSecondReplyIgnored(subject: Subject<FirstContact>): Promise<void> {
  const lateMs = 2 * LONGEST_PAUSE_MS;
  const cluster = exchange(subject, { faults: [slowness(SERVER, 'c1', lateMs, ROUND_TRIP_MS)] });
  const hello = cluster.request('c1', { kind: 'echo', text: 'hello' });
  await answered(cluster, 'a request is answered, though its first reply is late', hello);
  await cluster.runFor(lateMs);
}

/** Fails a client that gives the number of an answered request to a new one. The first reply comes when only the new one is open. */
async function expectSecondReplyAnswersNoOther(subject: Subject<FirstContact>): Promise<void> {
  const lateMs = 2 * LONGEST_PAUSE_MS;
  const cluster = exchange(subject, { faults: [slowness(SERVER, 'c1', lateMs, ROUND_TRIP_MS)] });
  await ask(cluster, 'c1', { kind: 'echo', text: 'first' });
  cluster.inject({ ...silence('c1', SERVER, lateMs), atMs: cluster.nowMs });
  expectEcho(cluster, await ask(cluster, 'c1', { kind: 'echo', text: 'second' }));
}

/** Fails a client that keeps or repeats answered requests. The texts are long, which tells a kept or repeated request from a number or an id. */
async function expectRequestsForgotten(subject: Subject<FirstContact>): Promise<void> {
  const echoes = 20;
  const textLength = 200;
  const cluster = exchange(subject);
  const fields: unknown[] = [];
  for (let made = 0; made <= echoes; made++) {
    await ask(cluster, 'c1', { kind: 'echo', text: `text ${made}`.padEnd(textLength, '.') });
    const quietFromMs = cluster.nowMs + ROUND_TRIP_MS / 2;
    // A client may clear up when its timer fires.
    await cluster.runFor(LONGEST_PAUSE_MS);
    const [copy] = cluster.sent(
      ({ node, atMs, message }) =>
        node === 'c1' && atMs > quietFromMs && sizeOf(message) >= textLength,
    );
    cluster.expect(
      copy === undefined,
      'c1 had its answer, and later sent a message as long as the request: an answer ends the retries of its request',
      copy,
    );
    fields.push(cluster.inspect('c1'));
  }
  const grownBy = sizeOf(fields.at(-1)) - sizeOf(fields[0]);
  cluster.expect(
    grownBy < echoes * textLength || !(await isLeaking(subject, 'A', 'c1')),
    `the fields of c1 grew by ${grownBy} characters while it answered ${echoes} echoes of ${textLength} characters: c1 keeps their texts, and ${largestGrowth(fields[0], fields.at(-1))}`,
    cluster.operations.at(-1),
    'When the client responds, let it delete the request from its fields, and keep no answer. It knows a second reply by the missing entry.',
  );
}

export const partA: readonly LabTest[] = [
  ...explained(
    explainedStops(
      [aRequestIsAnswered],
      clientGotARequest,
      firstEchoLacksAValue,
      answeredStaysInTheQueue,
      queueIsEmpty,
    ),
    bareResponse,
  ),
  ...explained(
    [aLostRequestIsSentAgain],
    timerFindsNothing,
    namedTimerSendsNothing,
    replyHasAnotherNumber,
    retryHasItsNumberAsText,
    retryLacksAField,
    retryLacksTheRequest,
  ),
  ...explained(
    [aLostReplyIsAskedForAgain],
    bareResponse,
    replyHasAnotherNumber,
    retryLacksAField,
    retryLacksTheRequest,
    copyGetsNoText,
  ),
  ...explainedStops(
    explained([anAnswerEndsTheRetries], clientsShareTheirNumbers),
    retryIsANewRequest,
    smallestOfNone,
    clientGotARequest,
    copyAfterADeletion,
    secondClientHasNoRecord,
  ),
  ...explainedStops([aPartitionOnlyDelays], eachTimerRepeatsAll, retriesAtOnce, pauseOverflows),
  explainedTest(
    everyRequestIsAnswered,
    copyIsTakenForOld,
    forgotForAnotherClient,
    clientsShareTheirNumbers,
  ),
];
