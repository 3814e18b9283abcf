import { clusterExploration, clusterProperty, labTest } from '@netsplit/harness';
import { explained, explainedStops, linkFaults, oneWayCuts, partitions } from '@netsplit/harness';
import { requests, scene, type Exploration, type LabTest, type Subject } from '@netsplit/harness';
import fc from 'fast-check';
import type { FirstContact } from '../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../given.ts';
import { answered, ask, EVENTUALLY_MS, exchange, pageOf, shown } from './exchange.ts';
import { silence, slowness, type Asked, type Exchange } from './exchange.ts';
import { ANSWER_WITHIN_MS, answeredInTurn } from './exchange.ts';
import { EVENTS_OF_RETRIES, LONG_SILENCE_MS, longSilence, MANY_EVENTS } from './exchange.ts';
import { expectClientsKeptApart, expectNineBeforeTen } from './part-b/forgetting.ts';
import {
  expectALateConfirmationDoesNoHarm,
  expectAnOldCopyGetsItsOwnAnswer,
} from './part-b/late-confirmation.ts';
import { expectAnyLine } from './part-b/any-line.ts';
import { expectEchoesForgotten } from './part-b/echoes.ts';
import { expectStoredAnswersTold } from './part-b/exact-count.ts';
import { expectNoPageFor } from './part-b/pages.ts';
import { CONFIRM_WITHIN_MS, furtherLine, lastingExcess } from './kept-answers.ts';
import { expectNoLeak, isLeaking } from './leaks.ts';
import { largestGrowth, MOST_REMEMBERED, sizeOf } from './memory.ts';
import { expectPrintedOnce } from './paper.ts';
import { bareResponse } from './causes/bare-response.ts';
import {
  firstRequestIsDropped,
  retryConfirmsItself,
  smallestOfNone,
} from './causes/confirmations.ts';
import { adviceOnOddField } from './causes/odd-fields.ts';
import { forgotTheNumberToo, oldCopyHasNoAnswer } from './causes/old-copies.ts';
import { kindHasNoResponse, takenForAnEcho } from './causes/missing-values.ts';
import {
  CONFIRM_AND_DELETE,
  copiesTookPages,
  deletedAnOpenAnswer,
  neverDeletes,
  printedAgainAfterAnother,
  whyPrintedAgain,
} from './causes/remembered-answers.ts';
import { overtakenLineIsDropped } from './causes/skipped-lines.ts';
import { firstAnswerIsGone, forgotTooEarly } from './causes/stalls.ts';
import { aLineIsPrintedOnce, anAnswerNamesItsPage } from './invariants.ts';
import {
  aPartitionCutAClientOff,
  aReplyWasLostAfterTheEffect,
  aRequestArrivedTwice,
} from './needs.ts';

// Part B: exactly one effect for each request.

/** Enough requests to exceed the memory of a server that keeps only its latest answers. */
const MANY = 40;

/** More requests than a buffer of a common size has room for: 64, 100 or 256. */
const HUNDREDS = 300;

/** More answers than a cache of 1,000 or 1,024 entries has room for. */
const OVER_A_THOUSAND = 1100;

/** In characters. A stored answer is longer, because it has a kind and a page. A stored number or name of a request is shorter. */
const LESS_THAN_AN_ANSWER = 12;

const TELL_THE_COUNT =
  "After the server stores an answer, and after it deletes some, count the answers of all clients, and say that number with output('remembers', { answers }).";

const aRetryDoesNotPrintTwice = labTest<FirstContact>({
  id: 'B1',
  title:
    'a request whose reply was lost takes effect once, and is answered as it was the first time',
  reading: {
    work: 'birrell-nelson-1984',
    section: 'Packet-Level Transport Protocol: Simple Calls',
  },
  guide:
    'Let the server print (see Print in contract.ts), and let it remember, for each number, ' +
    'that it printed and what it answered: a copy of a request gets the remembered answer.',
  run: async (subject) => {
    const cluster = exchange(subject, { faults: [silence(SERVER, 'c1', 100)] });
    const first = await ask(cluster, 'c1', { kind: 'print', line: 'first' });
    const second = await ask(cluster, 'c1', { kind: 'print', line: 'second' });
    expectPrintedOnce(cluster, first, second);
    cluster.expect(
      pageOf(first) === 1 && pageOf(second) === 2,
      `the first line is page 1 and the second page 2, but they were answered ${shown(first)} and ${shown(second)}`,
      cluster.outputs('printed')[pageOf(first) === 1 ? 1 : 0],
      'Number the pages as Printed in contract.ts says. Look at the value with which your page number begins, and check that each line adds 1 to it.',
    );
    await expectEmptyLineOnce(subject);
    await expectNoPageFor(subject, { kind: 'echo', text: 'hello' });
    await expectAnyLine(subject);
  },
});

/** Fails a server that takes an empty line for a missing one. */
async function expectEmptyLineOnce(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { faults: [silence(SERVER, 'c1', 100)] });
  const empty = await ask(cluster, 'c1', { kind: 'print', line: '' });
  const pages = cluster.outputs('printed').length;
  cluster.expect(
    pages === 1,
    `c1 asked once for an empty line, and ${SERVER} printed ${pages} pages`,
    empty,
    "An empty line takes a page like any other. Look for a check like `if (line)`: it takes '' for a missing value.",
  );
  expectPrintedOnce(cluster, empty);
}

const aDuplicateDoesNotPrintTwice = labTest<FirstContact>({
  id: 'B2',
  title: 'a request that the network delivers twice takes effect once',
  reading: { work: 'saltzer-1984', section: 'Duplicate message suppression' },
  guide:
    'A copy may come from the network as well as from a retry, and may come at any time: before the ' +
    'server performs a request, it looks whether it has performed that number already.',
  run: async (subject) => {
    const network = { delayMs: { kind: 'uniform', minMs: 1, maxMs: 10 } as const };
    const cluster = exchange(subject, { network: { ...network, duplicateProbability: 1 } });
    const lines: Asked[] = [];
    for (const line of ['one', 'two', 'three', 'four', 'five']) {
      lines.push(await ask(cluster, 'c1', { kind: 'print', line }));
    }
    await cluster.runFor(1000);
    expectPrintedOnce(cluster, ...lines);
    await expectEqualLinesTwice(subject);
  },
});

/** Fails a server that takes a request for a copy because it says the same as an earlier one. */
async function expectEqualLinesTwice(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { invariants: [anAnswerNamesItsPage] });
  await ask(cluster, 'c1', { kind: 'print', line: 'the same' });
  await ask(cluster, 'c1', { kind: 'print', line: 'the same' });
}

const clientsAreNotConfused = labTest<FirstContact>({
  id: 'B3',
  title:
    'two clients that number their requests alike are each served and each get their own answer',
  reading: {
    work: 'birrell-nelson-1984',
    section: 'Packet-Level Transport Protocol: Simple Calls',
  },
  guide:
    'Each client counts from 1, so a number alone names no request: the server has to keep what it ' +
    'remembers for each client apart.',
  run: async (subject) => {
    const cluster = exchange(subject, { clients: 2, faults: [silence(SERVER, 'c1', 100)] });
    const lines = ['c1', 'c2'].flatMap((client) =>
      ['first', 'second'].map((line) =>
        cluster.request(client, { kind: 'print', line: `${line} line of ${client}` }),
      ),
    );
    await answered(cluster, 'both lines of both clients are answered', ...lines);
    expectPrintedOnce(cluster, ...lines);
    await expectClientsKeptApart(subject);
  },
});

const aLateReplyAnswersNothingElse = labTest<FirstContact>({
  id: 'B4',
  title: 'a late reply is not taken for the answer to a later request',
  reading: {
    work: 'birrell-nelson-1984',
    section: 'Packet-Level Transport Protocol: Simple Calls',
  },
  guide:
    'A reply says which request it answers. If that request is not waiting any more, the reply is ' +
    'an old one: drop it.',
  run: async (subject) => {
    // The first reply takes two seconds. The request is answered long before, thanks to a retry.
    const cluster = exchange(subject, { faults: [slowness(SERVER, 'c1', 2000, 12)] });
    const first = await ask(cluster, 'c1', { kind: 'print', line: 'first' });
    cluster.cutOneWay('c1', SERVER);
    const second = cluster.request('c1', { kind: 'print', line: 'second' });
    await cluster.runFor(2100);
    cluster.expect(
      !second.answered,
      `${second.id} was answered ${shown(second)} though it cannot have reached ${SERVER}: ` +
        `that was a late reply to ${first.id}`,
    );
    cluster.heal();
    await answered(cluster, 'the second line is answered once the link is back', second);
    expectPrintedOnce(cluster, first, second);
  },
});

const anAnswerIsKeptWhileItMayBeNeeded = labTest<FirstContact>({
  id: 'B5',
  title: 'an answer is remembered for as long as its client may still ask for it',
  reading: { work: 'lee-2015', section: 'Garbage collection' },
  guide:
    'A later request does not mean that the earlier ones are answered: a client may have several ' +
    'open. Only the client knows which answers arrived, so let it say so: all below its first open ' +
    'request, and no more. If the client does that, look at the server: it deletes only the answers below that number, and keeps the others.',
  run: async (subject) => {
    // Only the first reply is lost. The client makes many more requests before it can repeat the first.
    const cluster = exchange(subject, { faults: [silence(SERVER, 'c1', 12)] });
    const first = cluster.request('c1', { kind: 'print', line: 'first' });
    await cluster.runFor(13);
    const second = cluster.request('c1', { kind: 'print', line: 'second' });
    await cluster.runFor(1);
    const others = Array.from({ length: MANY }, (_, index) =>
      cluster.request('c1', { kind: 'print', line: `line ${index + 3}` }),
    );
    await answeredInTurn(cluster, 'each line is answered');
    expectPrintedOnce(cluster, first, second, ...others);
    // No reply reaches the client for a minute. The server must not forget an answer because it is old.
    cluster.cutOneWay(SERVER, 'c1');
    const late = cluster.request('c1', { kind: 'print', line: 'answered after a minute' });
    await cluster.runFor(60_000);
    cluster.heal();
    await answered(cluster, 'a line is answered when the replies come through again', late);
    const [once, again] = cluster.outputs('printed').slice(MANY + 2);
    const [copy] = cluster.delivered(
      ({ node, event }) => node === SERVER && event > (once?.event ?? 0),
    );
    cluster.expect(
      again === undefined,
      `no reply reached c1 for a minute, and ${SERVER} printed '${again?.data.line}' again`,
      again,
      copy?.event === again?.event
        ? `The first copy was printed again, and ${MANY + 2} requests came before this one. If B1 passes, look for code that works only for small numbers: it compares numbers as text, reads one digit of a key, or has room for only so many answers.`
        : 'The server keeps an answer until its client says that it has it, however old the answer is and however often it was sent. Look for a limit on the time or on the number of copies.',
    );
    expectPrintedOnce(cluster, late);
    await expectNineBeforeTen(subject);
    await expectHundredsKept(subject);
    await expectAThousandKept(subject);
    await expectSilentClientKept(subject);
    await expectALateConfirmationDoesNoHarm(subject);
    await expectAnOldCopyGetsItsOwnAnswer(subject);
  },
});

const KEEP_HOWEVER_MANY =
  'Keep an answer until its client has it, however many come after it. Look for a limit in the server or the client: ' +
  'a list that drops an entry when it is full, or a number that begins again.';

/** Fails a client or a server that has room for only so many requests or answers. */
async function expectHundredsKept(subject: Subject<FirstContact>): Promise<void> {
  const faults = [silence(SERVER, 'c1', 12)];
  const cluster = exchange(subject, { faults, maxEvents: MANY_EVENTS });
  const first = cluster.request('c1', { kind: 'print', line: 'first' });
  await cluster.runFor(13);
  const others = Array.from({ length: HUNDREDS }, (_, index) =>
    cluster.request('c1', { kind: 'print', line: `line ${index + 2}` }),
  );
  await expectFirstAnswerKept(
    cluster,
    first,
    `a line is answered, though ${HUNDREDS} others came before its retry`,
    KEEP_HOWEVER_MANY,
  );
  await answeredInTurn(cluster, `each of ${HUNDREDS} lines that are open at once is answered`);
  expectPrintedOnce(cluster, first, ...others);
}

/** The link is so fast that all lines, one after the other, come before the first retry. So only the server has much to keep. */
async function expectAThousandKept(subject: Subject<FirstContact>): Promise<void> {
  const faults = [silence(SERVER, 'c1', 1)];
  const cluster = exchange(subject, {
    network: { delayMs: 0.005 },
    faults,
    maxEvents: MANY_EVENTS,
  });
  const first = cluster.request('c1', { kind: 'print', line: 'first' });
  await cluster.runFor(2);
  while (!first.answered && cluster.operations.length <= OVER_A_THOUSAND) {
    await ask(cluster, 'c1', { kind: 'print', line: `line ${cluster.operations.length + 1}` });
  }
  await expectFirstAnswerKept(
    cluster,
    first,
    `a line is answered, though ${cluster.operations.length - 1} others came before its retry`,
    KEEP_HOWEVER_MANY,
  );
}

/** Fails a server that forgets a client from which it has not heard for some minutes. */
async function expectSilentClientKept(subject: Subject<FirstContact>): Promise<void> {
  // The request arrives, its reply is lost, and so are all retries. Another client may make the server tidy up meanwhile.
  const faults = [silence(SERVER, 'c1', 12), longSilence('c1', SERVER, 1)];
  const cluster = exchange(subject, { clients: 2, faults, maxEvents: MANY_EVENTS });
  const first = cluster.request('c1', { kind: 'print', line: 'before the silence' });
  await cluster.runFor(LONG_SILENCE_MS - 1000);
  const other = await ask(cluster, 'c2', { kind: 'print', line: 'during the silence' });
  await expectFirstAnswerKept(
    cluster,
    first,
    `a line is answered after ${SERVER} has heard nothing from its client for six minutes`,
    'A silent client may be cut off and still wait. Look for a time limit: the server keeps an answer until its client ' +
      'says that it has it, and the client asks until it is answered.',
  );
  expectPrintedOnce(cluster, first, other);
}

/** A server that has lost the answer to the first line ignores the retry, or prints the line again. Both get the same advice. */
async function expectFirstAnswerKept(
  cluster: Exchange,
  first: Asked,
  what: string,
  advice: string,
): Promise<void> {
  await cluster.runUntil(() => first.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what,
    cause: () => firstAnswerIsGone(cluster, advice),
  });
  const line = first.request.kind === 'print' ? first.request.line : undefined;
  const [once, again] = cluster.outputs('printed').filter(({ data }) => data.line === line);
  cluster.expect(
    again === undefined,
    `'${line}' of c1 was printed on page ${once?.data.page}, and again on page ${again?.data.page}: one request, one effect`,
    again,
    advice,
  );
}

const anOldCopyIsNotANewRequest = labTest<FirstContact>({
  id: 'B6',
  title: 'a copy that comes after its answer was forgotten is not taken for a new request',
  reading: { work: 'lee-2015', section: 'Garbage collection' },
  guide:
    'If the server forgets a number altogether, an old copy of that request looks new. What can it ' +
    'keep, one number for each client, that tells the old from the new? If you keep it already, never lower it: ' +
    'an old copy carries an old number. So compare the request with the number that the server keeps, not with the one in the message.',
  run: async (subject) => {
    // The first message takes three seconds. By then a retry was answered, and the server has forgotten the answer.
    const cluster = exchange(subject, { faults: [slowness('c1', SERVER, 3000, 12)] });
    const lines: Asked[] = [];
    for (const line of ['one', 'two', 'three', 'four']) {
      lines.push(await ask(cluster, 'c1', { kind: 'print', line }));
    }
    await cluster.runFor(3100);
    expectPrintedOnce(cluster, ...lines);
  },
});

const memoryStaysBounded = labTest<FirstContact>({
  id: 'B7',
  title: 'the server forgets the answers that its client has had',
  reading: { work: 'lee-2015', section: 'Garbage collection' },
  guide:
    'Let each message of a client say below which number all its requests are answered; the server ' +
    "deletes those answers, and says how many are left with output('remembers', { answers }).",
  run: async (subject) => {
    const cluster = exchange(subject, { network: { lossProbability: 0.2 } });
    const halfway = await fieldsAmidLines(cluster);
    const gauge = cluster.outputs('remembers');
    const [printed] = cluster.outputs('printed');
    cluster.expect(
      gauge.length > 0,
      `${SERVER} never told how many answers it remembers: output('remembers', { answers }) whenever that changes`,
      printed,
      TELL_THE_COUNT,
    );
    cluster.expect(
      typeof gauge[0]?.data?.answers === 'number',
      `the output 'remembers' of ${SERVER} is ${JSON.stringify(gauge[0]?.data)}, which has no number in the field answers`,
      gauge[0],
      "Put the number into an object, under this name: output('remembers', { answers }).",
    );
    cluster.expect(
      gauge.some(({ data }) => data.answers > 0),
      `${SERVER} has to keep the answer to each line for a while, and none of its outputs 'remembers' says more than 0`,
      printed,
      `${TELL_THE_COUNT} Count a Map with its size: Object.keys and for…in find nothing in it.`,
    );
    const first = gauge.find(({ data }) => data.answers > 0);
    cluster.expect(
      first?.data.answers === 1,
      `${SERVER} has answered one request so far, and says that it remembers ${first?.data.answers} answers`,
      first,
      "Count the answers that the server keeps, of all clients together, and say that number with output('remembers', { answers }).",
    );
    const over = await lastingExcess(cluster, MOST_REMEMBERED, furtherLine);
    cluster.expect(
      over === undefined,
      `${SERVER} remembers ${over?.data.answers} answers, and c1 has only one request open at a time: ` +
        'it keeps answers that c1 has had long ago',
      over,
      (over && adviceOnOddField(cluster)) ?? CONFIRM_AND_DELETE,
    );
    await expectNoGrowth(subject, cluster, halfway);
    await expectOneCountForAll(subject);
    // Every request comes twice here. A server that puts a copy aside and never takes it out grows.
    const doubling = exchange(subject, { network: { duplicateProbability: 1 } });
    await expectNoGrowth(subject, doubling, await fieldsAmidLines(doubling));
    await expectDeletionTold(subject);
    await expectStoredAnswersTold(subject);
    await expectEchoesForgotten(subject);
    await expectNoLeak(subject, 'B', SERVER, 'c1');
  },
});

/** Prints many lines, one at a time. Returns the server's fields after the first half. */
async function fieldsAmidLines(cluster: Exchange): Promise<unknown> {
  const lines: Asked[] = [];
  let halfway: unknown;
  for (let number = 1; number <= 2 * MANY; number++) {
    lines.push(await ask(cluster, 'c1', { kind: 'print', line: `line ${number}` }));
    if (number === MANY) halfway = cluster.inspect(SERVER);
  }
  expectPrintedOnce(cluster, ...lines);
  return halfway;
}

async function expectNoGrowth(
  subject: Subject<FirstContact>,
  cluster: Exchange,
  halfway: unknown,
): Promise<void> {
  // The confirmation of the last answers may still be due, or under way.
  await cluster.runFor(CONFIRM_WITHIN_MS + ROUND_TRIP_MS);
  const fields = cluster.inspect(SERVER);
  const grownBy = sizeOf(fields) - sizeOf(halfway);
  cluster.expect(
    grownBy < MANY * LESS_THAN_AN_ANSWER || !(await isLeaking(subject, 'B', SERVER)),
    `the fields of ${SERVER} grew by ${grownBy} characters in the last ${MANY} requests, though c1 has had ` +
      `each answer before its next request: ${largestGrowth(halfway, fields)}`,
    cluster.outputs('printed').at(-1),
    'That field goes on growing in a longer run. Delete the entry of a request when its client has the answer, and do not keep a copy of a request that has taken effect.',
  );
}

/** Fails a server that tells how many answers it keeps for one client, and not for all. */
async function expectOneCountForAll(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { clients: 3, faults: [silence(SERVER, 'c1', 1000)] });
  // c1 is neither the first nor the last client that the server hears from.
  await ask(cluster, 'c3', { kind: 'print', line: 'zero' });
  // c1 has more lines than there are clients, so a count of the clients is too small.
  for (const line of ['one', 'two', 'three', 'four'])
    cluster.request('c1', { kind: 'print', line });
  await cluster.runFor(50);
  // A client may send one request at a time. Then the server has printed only the first line, and keeps one answer.
  const owed = cluster.outputs('printed').length - 1;
  await ask(cluster, 'c2', { kind: 'print', line: 'five' });
  const told = cluster.outputs('remembers').at(-1);
  cluster.expect(
    (told?.data.answers ?? 0) >= owed,
    `c1 has not had the answers to ${owed} of its lines that are on paper, and after a request of c2 ${SERVER} says that it remembers ${told?.data.answers} in all`,
    told,
    "Count the answers that the server keeps, of all clients together, and say that number with output('remembers', { answers }).",
  );
}

/**
 * Fails a server that deletes answers without an output. A server may also keep them until the next request, so the test
 * fails only if its fields have shrunk, and have less than one character left for each answer that it says it keeps.
 */
async function expectDeletionTold(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  const size = (): number => sizeOf(cluster.inspect(SERVER));
  await ask(cluster, 'c1', { kind: 'print', line: 'first' });
  const withOne = size();
  for (let number = 1; number <= MANY; number++) {
    cluster.request('c1', { kind: 'print', line: `line ${number}` });
  }
  await cluster.runFor(2);
  cluster.request('c1', { kind: 'print', line: 'last' });
  // Only the last reply is lost. The retry confirms all other answers, and adds none.
  await cluster.runFor(4);
  cluster.inject({ ...silence(SERVER, 'c1', 2), atMs: cluster.nowMs });
  await cluster.runFor(2);
  const withAll = size();
  await answeredInTurn(cluster, 'each line is answered');
  await cluster.runFor(1000);
  const left = size();
  const told = cluster.outputs('remembers').at(-1)?.data.answers ?? 0;
  const hasDeleted = withAll - left >= MANY && left - withOne < MANY;
  cluster.expect(
    !hasDeleted || told < MANY,
    `${SERVER} has deleted answers: its fields shrank from ${withAll} to ${left} characters. ` +
      `Its last output('remembers', { answers }) still says ${told}`,
    cluster.delivered(({ node }) => node === SERVER).at(-1),
    "Say output('remembers', { answers }) after the server deletes answers, too. A retry can make it delete some without storing a new one.",
  );
}

const eachRequestTakesEffectOnce = clusterProperty<FirstContact>({
  id: 'B8',
  title: 'each request takes effect exactly once, whatever the network does',
  reading: {
    work: 'birrell-nelson-1984',
    section: 'Packet-Level Transport Protocol: Simple Calls',
  },
  guide:
    'Three things name an effect for good: the client, the number, and that the number is given once, ' +
    'before the first attempt. Look for a place where one of them is lost.',
  violates: 'a request takes effect exactly once, and its answer tells of that effect',
  scene: scene({
    nodes: { client: [1, 3], server: 1 },
    network: { lossProbability: [0, 0.3], duplicateProbability: [0, 0.3], delayMs: [1, 40] },
    workload: requests<FirstContact>({
      to: 'client',
      request: fc
        .noShrink(fc.nat(999))
        .map((number) => ({ kind: 'print', line: `line ${number}` })),
    }),
    operations: [1, 16],
    withinMs: 1000,
    faults: [
      partitions({ forMs: [100, 1000] }),
      oneWayCuts(),
      linkFaults({ lossProbability: [0.5, 1], delayMs: [50, 500], forMs: [10, 400] }),
    ],
  }),
  maxEvents: EVENTS_OF_RETRIES,
  invariants: [aLineIsPrintedOnce, anAnswerNamesItsPage],
  liveness: {
    goal: ({ operations }) => operations.every((operation) => operation.answered),
    withinMs: EVENTUALLY_MS,
    what: 'every line is answered with its page',
  },
  check: (cluster) => {
    const pages = cluster.outputs('printed').length;
    cluster.expect(
      pages === cluster.operations.length,
      `${cluster.operations.length} lines were answered and ${pages} were printed`,
    );
  },
  needs: [aReplyWasLostAfterTheEffect, aRequestArrivedTwice, aPartitionCutAClientOff],
});

const allIsForgottenInTheEnd = clusterProperty<FirstContact>({
  id: 'B9',
  title: 'whatever was lost, the server forgets in the end what its clients have had',
  reading: { work: 'lee-2015', section: 'Garbage collection' },
  guide:
    'First make B8 pass: this test counts the answers that the server keeps only after every line has been answered.',
  violates: 'the server remembers only answers that a client may still ask for',
  scene: scene({
    nodes: { client: [1, 3], server: 1 },
    network: { lossProbability: [0, 0.3], duplicateProbability: [0, 0.3] },
    workload: requests<FirstContact>({
      to: 'client',
      request: fc
        .noShrink(fc.nat(999))
        .map((number) => ({ kind: 'print', line: `line ${number}` })),
    }),
    operations: [6, 24],
    withinMs: 1000,
    faults: [partitions({ forMs: [100, 1000] }), oneWayCuts()],
  }),
  maxEvents: EVENTS_OF_RETRIES,
  invariants: [aLineIsPrintedOnce, anAnswerNamesItsPage],
  liveness: {
    goal: ({ operations }) => operations.every((operation) => operation.answered),
    withinMs: EVENTUALLY_MS,
    what: 'every line is answered with its page',
    cause: forgotTooEarly,
  },
  check: async (cluster) => {
    const clients = cluster.nodesOf('client');
    for (const client of clients) {
      const last = cluster.request(client, { kind: 'print', line: 'the last line' });
      await answered(cluster, 'a last line is answered', last);
    }
    await cluster.runFor(1000);
    const left = cluster.outputs('remembers').at(-1);
    cluster.expect(
      left !== undefined,
      `${SERVER} never told how many answers it remembers: output('remembers', { answers }) whenever that changes`,
      undefined,
      "Count the answers that the server keeps, of all clients together, and say that number with output('remembers', { answers }).",
    );
    // The last answer of each client may stay unconfirmed, if only its next request would confirm it.
    const most = 2 * clients.length;
    cluster.expect(
      (await lastingExcess(cluster, most, furtherLine)) === undefined,
      `${SERVER} still remembers ${left?.data.answers} answers in the end, though its clients ` +
        `(${clients.join(', ')}) have had all of theirs: no more than ${most} can be in doubt`,
      left,
      "Follow the last request of a client to the server. It has to say below which number all of the client's requests are " +
        'answered, because an earlier confirmation may be lost: check that this number rises with the answers. The server ' +
        "has to delete all answers below it, and output('remembers', { answers }) after it deletes, too.",
    );
  },
  needs: [aReplyWasLostAfterTheEffect, aPartitionCutAClientOff],
});

const inEveryRun = clusterExploration<FirstContact>({
  id: 'B10',
  title: 'in every run with one retry, one loss and one copy, a line is printed once',
  reading: {
    work: 'birrell-nelson-1984',
    section: 'Packet-Level Transport Protocol: Simple Calls',
  },
  guide:
    'First make B1 pass: a retry keeps its number. Let the server note that it has performed a request, by client and number, in the same event as the effect. Then it ' +
    'does not matter in which order the retry, the copy and the cut come: this test tries every order. ' +
    'A copy may come later than any timer, so the end of a time limit is no reason to forget an answer or a number.',
  violates: 'a request takes effect at most once',
  explore: everyRun(['c1']),
  inTime: async (subject) => {
    await ask(exchange(subject), 'c1', { kind: 'print', line: 'once' });
  },
  sized: (nodes) =>
    nodes < 2
      ? undefined
      : everyRun(Array.from({ length: nodes - 1 }, (_, client) => `c${client + 1}`)),
});

/** All runs in which each client asks once for the same line to be printed. */
function everyRun(clients: readonly string[]): Exploration<FirstContact> {
  return {
    nodes: { ...Object.fromEntries(clients.map((id) => [id, 'client'])), [SERVER]: 'server' },
    requests: clients.map((node) => ({ node, request: { kind: 'print', line: 'once' } })),
    faults: { drops: 1, duplicates: 1, partitions: [[clients, [SERVER]]] },
    timers: 1,
    draws: [0.5],
    outputs: ['printed'],
    properties: [
      {
        kind: 'always',
        name: 'a line is printed at most once',
        holds: ({ histories }) => {
          const asked = clients.filter((id) => (histories[id] ?? []).length > 0).length;
          const prints = (histories[SERVER] ?? []).length;
          return (
            prints <= asked || `'once' was asked for ${times(asked)}, and printed ${times(prints)}`
          );
        },
      },
      {
        kind: 'sometimes',
        name: 'the line is printed, and its client is told the page',
        advice:
          'First make B1 pass: this test judges only a server that prints a line and answers it.',
        holds: ({ histories }) => (histories['c1'] ?? []).some(({ kind }) => kind === 'end'),
      },
    ],
  };
}

function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}

export const partB: readonly LabTest[] = [
  ...explained(
    explainedStops([aRetryDoesNotPrintTwice], takenForAnEcho, kindHasNoResponse, smallestOfNone),
    bareResponse,
    whyPrintedAgain,
    copiesTookPages,
    firstRequestIsDropped,
  ),
  ...explained([aDuplicateDoesNotPrintTwice], forgotTheNumberToo),
  ...explained([clientsAreNotConfused], printedAgainAfterAnother, deletedAnOpenAnswer),
  aLateReplyAnswersNothingElse,
  ...explained([anAnswerIsKeptWhileItMayBeNeeded], overtakenLineIsDropped, retryConfirmsItself),
  ...explainedStops([anOldCopyIsNotANewRequest], oldCopyHasNoAnswer),
  ...explained([memoryStaysBounded], neverDeletes),
  eachRequestTakesEffectOnce,
  allIsForgottenInTheEnd,
  inEveryRun,
];
