import { explained, explainedStops, type LabTest, labTest, type Subject } from '@netsplit/harness';
import type { FirstContact } from '../contract.ts';
import { SERVER } from '../given.ts';
import { bareResponse } from './causes/bare-response.ts';
import { firstRequestIsDropped, smallestOfNone } from './causes/confirmations.ts';
import { retryLacksAField } from './causes/copies.ts';
import {
  beginsAnewEachTime,
  printedTwiceAtOnce,
  takenForAnAddition,
} from './causes/first-lines.ts';
import { replyGoesToAnother } from './causes/fruitless-retries.ts';
import { kindHasNoResponse, takenForAnEcho } from './causes/missing-values.ts';
import { printedAgainForAText } from './causes/number-as-text.ts';
import { forgotTheNumberToo, oldCopyHasNoAnswer } from './causes/old-copies.ts';
import { confirmedAnOpenLine, nothingWasConfirmed } from './causes/open-line.ts';
import { answersTheLatestPage, answerWentToAnotherLine } from './causes/other-pages.ts';
import {
  copiesTookPages,
  deletedAnOpenAnswer,
  neverDeletes,
  printedAgainAfterAnother,
  whyPrintedAgain,
} from './causes/remembered-answers.ts';
import { clientStoppedAsking } from './causes/silent-client.ts';
import { overtakenLineIsDropped } from './causes/skipped-lines.ts';
import {
  ANSWER_WITHIN_MS,
  answered,
  ask,
  type Asked,
  exchange,
  pageOf,
  shown,
  silence,
  slowness,
} from './exchange.ts';
import { anAnswerNamesItsPage } from './invariants.ts';
import { expectPrintedOnce } from './paper.ts';
import { expectAnyLine } from './part-b/any-line.ts';
import { memoryStaysBounded } from './part-b/bounded-memory.ts';
import { expectClientsKeptApart, expectEightBelowFifteen } from './part-b/forgetting.ts';
import { expectIdleClientKnown } from './part-b/idle-client.ts';
import { anAnswerIsKeptWhileItMayBeNeeded } from './part-b/needed-answers.ts';
import { expectNumberNeverLowered } from './part-b/old-confirmation.ts';
import { expectNoPageFor, expectOnePageForAnyLine } from './part-b/pages.ts';
import {
  allIsForgottenInTheEnd,
  eachRequestTakesEffectOnce,
  inEveryRun,
} from './part-b/properties.ts';

// Part B: exactly one effect for each request.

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
    await expectOnePageForAnyLine(subject);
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
  cluster.request('c1', { kind: 'print', line: 'the same' });
  const twin = cluster.request('c1', { kind: 'print', line: 'the same' });
  await cluster.runUntil(() => twin.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: 'two equal lines that are open at once are both answered',
    cause: () => ({
      sentence: `${twin.id} has no answer`,
      at: twin,
      advice:
        'A client may have several requests open, and they may say the same. In the client, give each its own number. In the server, recognise a copy by its client and number, never by its content.',
    }),
  });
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
    await expectIdleClientKnown(subject);
    await expectNumberNeverLowered(subject);
    await expectEightBelowFifteen(subject);
  },
});

export const partB: readonly LabTest[] = [
  ...explained(
    explainedStops(
      [aRetryDoesNotPrintTwice],
      takenForAnEcho,
      takenForAnAddition,
      kindHasNoResponse,
      smallestOfNone,
    ),
    bareResponse,
    printedAgainForAText,
    whyPrintedAgain,
    copiesTookPages,
    firstRequestIsDropped,
    beginsAnewEachTime,
    printedTwiceAtOnce,
    retryLacksAField,
  ),
  ...explained([aDuplicateDoesNotPrintTwice], forgotTheNumberToo),
  ...explained(
    [clientsAreNotConfused],
    printedAgainAfterAnother,
    deletedAnOpenAnswer,
    replyGoesToAnother,
    answersTheLatestPage,
    answerWentToAnotherLine,
    confirmedAnOpenLine,
  ),
  aLateReplyAnswersNothingElse,
  ...explained(
    [anAnswerIsKeptWhileItMayBeNeeded],
    clientStoppedAsking,
    overtakenLineIsDropped,
    confirmedAnOpenLine,
    nothingWasConfirmed,
  ),
  ...explainedStops([anOldCopyIsNotANewRequest], oldCopyHasNoAnswer),
  ...explained([memoryStaysBounded], neverDeletes),
  eachRequestTakesEffectOnce,
  allIsForgottenInTheEnd,
  inEveryRun,
];
