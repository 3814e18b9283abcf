import { clusterProperty, invariant, labTest, oneWayCuts, partitions } from '@netsplit/harness';
import {
  explained,
  explainedStops,
  linkFaults,
  requests,
  scene,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { FirstContact } from '../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../given.ts';
import { answered, ask, EVENTUALLY_MS, exchange, silence, slowness, told } from './exchange.ts';
import { EVENTS_OF_RETRIES, LONG_SILENCE_MS, longSilence, MANY_EVENTS } from './exchange.ts';
import type { Asked, Exchange } from './exchange.ts';
import { bareResponse } from './causes/bare-response.ts';
import { longFirstTimer, LONGEST_PAUSE_MS, WAIT_LESS } from './causes/long-timer.ts';
import { adviceOnSilentServer, whyLate, whyStarved, whyUnanswered } from './causes/missing-step.ts';
import { smallestOfNone } from './causes/confirmations.ts';
import { replyHasAnotherNumber, retryIsANewRequest, timerFindsNothing } from './causes/retries.ts';
import { adviceOnRepliesOfOneEvent } from './causes/replies-of-one-event.ts';
import { adviceOnChangedRetry } from './causes/changed-retry.ts';
import { eachTimerRepeatsAll, retriesAtOnce } from './causes/floods.ts';
import { namedTimerSendsNothing } from './causes/idle-timers.ts';
import { pauseOverflows } from './causes/computed-pauses.ts';
import { clientGotARequest } from './causes/receivers.ts';
import { expectNoLeak, isLeaking } from './leaks.ts';
import { largestGrowth, sizeOf } from './memory.ts';
import { expectRepliesCauseNoRetries } from './part-a/hasty-retries.ts';
import { expectLaterPausesShort, expectNoPauseTooShort } from './part-a/later-pauses.ts';
import { aPartitionCutAClientOff, aReplyWasLost, aRequestWasLost } from './needs.ts';

// Part A: a request that survives loss.

/** Long enough to show how often a client asks again. */
const PARTITION_MS = 60_000;
/** A client may send its request at most once in each round trip. */
const MOST_COPIES = PARTITION_MS / ROUND_TRIP_MS;

/** Ends a run at the first mix-up. The next reply may cause an error that hides it. */
const noEchoIsMixedUp = invariant<FirstContact>(
  'no request gets the answer to another one',
  (report, cluster) => (act) => {
    if (act.kind !== 'responded') return;
    const operation = cluster.operations.find(({ id }) => id === act.id);
    if (operation === undefined || isEcho(operation)) return;
    const advice = adviceOnWrongEcho(cluster, operation);
    if (advice !== undefined) report(told(operation), act, advice);
  },
);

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
    await cluster.runFor(1000);
    // Nothing is lost here, so the first message that is missing shows which handler to write next.
    const asked = cluster.delivered(({ node }) => node === SERVER);
    cluster.expect(
      asked.length > 0,
      `c1 was asked for two echoes, and no word of it came to ${SERVER}`,
      world,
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

/** Fails code that takes an empty text for a missing one. */
async function expectEmptyEcho(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  const empty = cluster.request('c1', { kind: 'echo', text: '' });
  await cluster.runFor(ROUND_TRIP_MS);
  cluster.expect(
    empty.answered,
    `nothing was lost, and c1 has not answered ${empty.id}, the echo of an empty text`,
    empty,
    "An empty text is a text. Look for a check like `if (text)`: it takes '' for a missing value.",
  );
  expectEcho(cluster, empty);
}

/** Fails code that trims a text, or that joins it with other values and splits it at the wrong place. */
async function expectAnyText(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  const echo = await ask(cluster, 'c1', { kind: 'echo', text: ' To-do: a, b; c|d #1 ' });
  cluster.expect(
    isEcho(echo),
    `${told(echo)}: an echo keeps each character of its text`,
    echo,
    'A text may have spaces and punctuation. Give it a field of its own in each message, and do not trim or split it.',
  );
}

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
    await answered(
      slow,
      'a request is answered by whichever reply comes, though each takes longer than the client waits',
      late,
    );
    expectEcho(slow, late);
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
    cluster.expect(
      late.every(({ atMs }) => atMs <= answeredAtMs + LONGEST_PAUSE_MS),
      `the clients sent ${late.length} more messages in the 5 seconds after all requests were answered: ` +
        'an answer ends the retries of its request',
      late[0],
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

const aPartitionOnlyDelays = labTest<FirstContact>({
  id: 'A5',
  title:
    'a client that is cut off keeps trying, with patience, and finishes once the network heals',
  reading: { work: 'waldo-1994', section: 'Partial Failure and Concurrency' },
  guide:
    'Never give up: to the client a partition is a long silence, and it ends. But do not flood the ' +
    'link either. If you wait longer after each attempt, stop growing at one second or so.',
  run: async (subject) => {
    const cluster = exchange(subject);
    cluster.partition(['c1'], [SERVER]);
    const hello = cluster.request('c1', { kind: 'echo', text: 'hello' });
    await cluster.runFor(PARTITION_MS);
    cluster.expect(
      !hello.answered,
      `c1 answered ${hello.id} while it was cut off from ${SERVER}`,
      hello,
      hello.answeredAtMs === hello.invokedAtMs
        ? 'c1 responded at once, without a reply. Call this.respond only in Client.onMessage, with the answer of the server.'
        : undefined,
    );
    const copies = cluster.sent(({ node }) => node === 'c1');
    cluster.expect(copies.length > 0, `c1 was asked ${hello.id} and has sent nothing at all`);
    const hasTimer = cluster.pending().some(({ kind, node }) => kind === 'timer' && node === 'c1');
    const lastFired = cluster.acts.findLast(({ kind, node }) => kind === 'timer' && node === 'c1');
    cluster.expect(
      copies.some(({ atMs }) => atMs >= PARTITION_MS - LONGEST_PAUSE_MS),
      `c1 tried ${copies.length} times, and not once in the last ${LONGEST_PAUSE_MS} ms of the partition: it gave up, or ` +
        'pauses too long to notice soon that the network has healed',
      (hasTimer ? undefined : lastFired) ?? copies.at(-1),
      hasTimer
        ? `Only an answer ends the retries. ${WAIT_LESS}`
        : 'Only an answer ends the retries, but c1 has no timer now. A timer fires once: set it again with each attempt, however many there were.',
    );
    expectShortPauses(cluster);
    cluster.expect(
      copies.length <= MOST_COPIES,
      `c1 sent the same request ${copies.length} times in ${PARTITION_MS} ms: more than one for each ` +
        `round trip of ${ROUND_TRIP_MS} ms`,
      copies[MOST_COPIES],
      'Look at the pause that onTimer gives to setTimer: it has to be longer than ROUND_TRIP_MS, like the first one. Keep one timer for a request, and send one message when it fires.',
    );
    cluster.heal();
    await answered(cluster, 'the request is answered once the network has healed', hello);
    expectEcho(cluster, hello);
    await expectNoGivingUp(subject);
    await expectLaterPausesShort(subject);
    await expectNoPauseTooShort(subject);
  },
});

/** Expects that c1 never waits long between two messages. It must have had an open request all that time. */
function expectShortPauses(cluster: Exchange): void {
  const copies = cluster.sent(({ node }) => node === 'c1');
  for (const [at, copy] of copies.entries()) {
    const pauseMs = Math.round((copies[at + 1] ?? copy).atMs - copy.atMs);
    cluster.expect(
      pauseMs <= LONGEST_PAUSE_MS,
      `c1 waited ${pauseMs} ms between two attempts: too long to notice soon that the network has healed`,
      copy,
      WAIT_LESS,
    );
  }
}

/** Fails a client that gives up after some minutes or some thousand attempts, or whose pauses grow slowly and without a limit. */
async function expectNoGivingUp(subject: Subject<FirstContact>): Promise<void> {
  const faults = [longSilence('c1', SERVER, 0)];
  const cluster = exchange(subject, { faults, maxEvents: MANY_EVENTS });
  const hello = cluster.request('c1', { kind: 'echo', text: 'hello' });
  await cluster.runFor(LONG_SILENCE_MS);
  expectShortPauses(cluster);
  const last = cluster.sent(({ node }) => node === 'c1').at(-1);
  await cluster.runUntil(() => hello.answered, {
    withinMs: EVENTUALLY_MS,
    what: 'the request is answered after six minutes in which all that c1 sent was lost',
    cause: () =>
      last === undefined || cluster.sent(({ atMs }) => atMs > last.atMs).length > 0
        ? undefined
        : {
            sentence: `c1 gave up: it sent its last message at ${Math.round(last.atMs)} ms`,
            at: last,
            advice:
              'Only an answer ends the retries. Remove the limit on their time or their number: a link may be cut for any time.',
          },
  });
  expectEcho(cluster, hello);
}

const anAnswerIsItsRequestsOwn = invariant<FirstContact>(
  'an answer is the answer to its own request',
  (report, cluster) => (act) => {
    if (act.kind !== 'responded') return;
    const operation = cluster.operations.find(({ id }) => id === act.id);
    if (operation === undefined || isEcho(operation)) return;
    report(told(operation), act, adviceOnWrongEcho(cluster, operation));
  },
  {
    advice:
      'Let the server send the text of the request back, and respond with the text of that reply.',
  },
);

/** The request to which the wrong text belongs shows who mixed the two up. */
function adviceOnWrongEcho(cluster: Exchange, operation: Asked): string | undefined {
  const { node, response } = operation;
  const owners = cluster.operations.filter(
    ({ request, invokedAtMs }) =>
      invokedAtMs <= cluster.nowMs &&
      request.kind === 'echo' &&
      response?.kind === 'echoed' &&
      request.text === response.text,
  );
  const owner = owners.find((one) => one.node === node) ?? owners[0];
  if (owner === undefined) return undefined;
  if (owner.node !== node)
    return `That is the text of ${owner.id}, a request of ${owner.node}. Two clients use the same numbers: let the server keep them apart, and reply to the client that asked.`;
  const cause =
    adviceOnChangedRetry(cluster, operation) ?? adviceOnRepliesOfOneEvent(cluster, operation);
  if (cause !== undefined) return `That is the text of ${owner.id}. ${cause}`;
  return owner.answered
    ? `That is the text of ${owner.id}, which was answered before. Never give a number to a second request, and ignore a reply whose number is not open.`
    : `That is the text of ${owner.id}, which is open, too. Give each request a number of its own, let the reply repeat it, and respond to the request with that number. If your code does that, check that onRequest stores the id under the number that it sends, and that onMessage takes the id from that entry.`;
}

const retriesArePatient = invariant<FirstContact>(
  'a client asks again no sooner than an answer can have come',
  (report, cluster) => {
    const sent = new Map<string, number>();
    return (act) => {
      if (act.kind !== 'sent' || act.node === SERVER) return;
      const { node } = act;
      const count = (sent.get(node) ?? 0) + 1;
      sent.set(node, count);
      const own = cluster.operations.filter(
        (operation) => operation.node === node && operation.invokedAtMs <= act.atMs,
      );
      const waits = own.map(({ invokedAtMs }) => (act.atMs - invokedAtMs) / ROUND_TRIP_MS);
      // For each request: the first message, a message that confirms the answer, and a retry of either in each round trip.
      const patient = waits.reduce((sum, roundTrips) => sum + 2 + Math.floor(roundTrips), 0);
      if (count <= patient) return;
      report(
        `${node} has sent ${count} messages for ${own.length} of its requests: asked again once in each round ` +
          `trip of ${ROUND_TRIP_MS} ms, they take ${patient} at most`,
        act,
        own.every((operation) => operation.answered)
          ? `${node} has all its answers, and still sends. An answer ends the retries of its request: forget the request and cancel its timer when the answer comes.`
          : undefined,
      );
    };
  },
  {
    advice:
      'Send a request again only when its own timer fires, and let that timer last for longer than ROUND_TRIP_MS. A timer ' +
      'that fires resends one request, not all of them, and none that is answered.',
  },
);

const everyRequestIsAnswered = clusterProperty<FirstContact>({
  id: 'A6',
  title: 'every request is answered in the end, whatever was lost',
  reading: { work: 'fallacies', section: '1, the network is reliable' },
  guide:
    'Ask again for each open request until its answer comes, however often that takes. Give each request a number and a ' +
    'timer of its own: several may be open at once.',
  violates: 'a request is answered with its own answer, once the network is whole again',
  scene: scene({
    nodes: { client: [1, 3], server: 1 },
    network: { lossProbability: [0, 0.4] },
    workload: requests<FirstContact>({
      to: 'client',
      request: fc.noShrink(fc.nat(999)).map((number) => ({ kind: 'echo', text: `text ${number}` })),
    }),
    operations: [1, 16],
    withinMs: 1000,
    faults: [
      partitions({ forMs: [100, 1000] }),
      oneWayCuts(),
      linkFaults({ lossProbability: [0.5, 1] }),
    ],
  }),
  maxEvents: EVENTS_OF_RETRIES,
  invariants: [anAnswerIsItsRequestsOwn, retriesArePatient],
  liveness: {
    goal: ({ operations }) => operations.every((operation) => operation.answered),
    withinMs: EVENTUALLY_MS,
    what: 'every request is answered',
  },
  check: async (cluster) => {
    await cluster.runFor(5000);
    const recent = () => {
      const sent = cluster.sent(({ atMs }) => atMs > cluster.nowMs - 1000);
      // A server that replies to a client's copies is not the cause.
      return sent.find(({ node }) => cluster.nodesOf('client').includes(node)) ?? sent[0];
    };
    // The network still loses messages, so a confirmation may need many attempts.
    if (recent() !== undefined) await cluster.runFor(EVENTUALLY_MS / 2);
    const late = recent();
    cluster.expect(
      late === undefined,
      `${late?.node} is still sending half a minute after every request was answered`,
      late,
      'An answer ends the retries of its request: forget the request and cancel its timer when the answer comes.',
    );
  },
  needs: [aRequestWasLost, aReplyWasLost, aPartitionCutAClientOff],
});

function isEcho({ request, response }: Asked): boolean {
  return request.kind === 'echo' && response?.kind === 'echoed' && response.text === request.text;
}

function expectEcho(cluster: Exchange, operation: Asked): void {
  cluster.expect(
    isEcho(operation),
    `${told(operation)}: the answer to an echo is { kind: 'echoed', text } with the same text`,
    operation,
    adviceOnWrongEcho(cluster, operation) ??
      'Look at the value that the client gives to this.respond. It has to be an Echoed (see contract.ts): not the request, the text alone, or the message around it.',
  );
}

export const partA: readonly LabTest[] = [
  ...explained(explainedStops([aRequestIsAnswered], clientGotARequest), bareResponse),
  ...explained(
    [aLostRequestIsSentAgain],
    timerFindsNothing,
    namedTimerSendsNothing,
    replyHasAnotherNumber,
  ),
  ...explained([aLostReplyIsAskedForAgain], bareResponse, replyHasAnotherNumber),
  ...explainedStops(
    [anAnswerEndsTheRetries],
    retryIsANewRequest,
    smallestOfNone,
    clientGotARequest,
  ),
  ...explainedStops([aPartitionOnlyDelays], eachTimerRepeatsAll, retriesAtOnce, pauseOverflows),
  everyRequestIsAnswered,
];
