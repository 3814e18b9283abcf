import { labTest, type Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { copiesBetween } from '../causes/expired-answer.ts';
import { firstAnswerIsGone, forgotTooEarly } from '../causes/stalls.ts';
import {
  ANSWER_WITHIN_MS,
  answeredInTurn,
  ask,
  type Asked,
  exchange,
  type Exchange,
  LONG_SILENCE_MS,
  longSilence,
  MANY_EVENTS,
  silence,
} from '../exchange.ts';
import { expectPrintedOnce } from '../paper.ts';
import { expectEachOnce } from './each-once.ts';
import { expectNineBeforeTen, expectUnconfirmedAnswersKept } from './forgetting.ts';
import {
  expectALateConfirmationDoesNoHarm,
  expectAnOldCopyGetsItsOwnAnswer,
} from './late-confirmation.ts';

// Part B: a server keeps an answer while its client may ask again, however many others come in between.

/** Enough requests to exceed the memory of a server that keeps only its latest answers. */
export const MANY = 40;

/** More requests than a buffer of a common size has room for: 64, 100 or 256. */
const HUNDREDS = 300;

/** More answers than a cache of 1,000 or 1,024 entries has room for. */
const OVER_A_THOUSAND = 1100;

export const anAnswerIsKeptWhileItMayBeNeeded = labTest<FirstContact>({
  id: 'B5',
  title: 'an answer is remembered for as long as its client may still ask for it',
  reading: { work: 'lee-2015', section: 'Garbage collection' },
  guide:
    'A later request does not mean that the earlier ones are answered: a client may have several ' +
    'open. Only the client knows which answers arrived, so let it say so: all below its first open ' +
    'request, and no more. If the client does that, look at the server: it deletes only the answers below that number, and keeps the others.',
  run: async (subject) => {
    // The short run comes first: a mistake that shows only in the long one is a limit.
    await afterALostReply(subject, 3);
    const cluster = await afterALostReply(subject, MANY + 2, KEEP_MORE_THAN_A_FEW);
    // No reply reaches the client for a minute. The server must not forget an answer because it is old.
    cluster.cutOneWay(SERVER, 'c1');
    const late = cluster.request('c1', { kind: 'print', line: 'answered after a minute' });
    await cluster.runFor(60_000);
    cluster.heal();
    await cluster.runUntil(() => late.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: 'a line is answered when the replies come through again',
      cause: () => {
        const effect = cluster.outputs('printed')[MANY + 2];
        return (
          effect && {
            sentence: `${SERVER} printed it at #${effect.event}, and no reply reached c1 for a minute`,
            at: forgotTooEarly(cluster)?.at ?? effect,
            advice: KEEP_HOWEVER_OLD,
          }
        );
      },
    });
    const [once, again] = cluster.outputs('printed').slice(MANY + 2);
    const [copy] = cluster.delivered(
      ({ node, event }) => node === SERVER && event > (once?.event ?? 0),
    );
    cluster.expect(
      again === undefined,
      `no reply reached c1 for a minute, and ${SERVER} printed '${again?.data.line}' again${copiesBetween(cluster, once, again)}`,
      again,
      copy?.event === again?.event
        ? `The first copy was printed again, and ${MANY + 2} requests came before this one. If B1 passes, look for code that works only for small numbers: it compares numbers as text, reads one digit of a key, or has room for only so many answers.`
        : KEEP_HOWEVER_OLD,
    );
    expectPrintedOnce(cluster, late);
    await expectUnconfirmedAnswersKept(subject);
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

const KEEP_MORE_THAN_A_FEW = `The same run passed with three lines. ${KEEP_HOWEVER_MANY} If there is none, look for numbers that are compared as text.`;

const KEEP_HOWEVER_OLD =
  'The server keeps an answer until its client says that it has it, however old the answer is and however often it was sent. ' +
  'Look for a limit on the time or on the number of copies.';

/** Only the first reply is lost. The client gets the answers to all other lines before it can repeat the first. */
async function afterALostReply(
  subject: Subject<FirstContact>,
  lines: number,
  advice?: string,
): Promise<Exchange> {
  const cluster = exchange(subject, { faults: [silence(SERVER, 'c1', 12)] });
  cluster.request('c1', { kind: 'print', line: 'first' });
  await cluster.runFor(13);
  cluster.request('c1', { kind: 'print', line: 'second' });
  await cluster.runFor(1);
  for (let number = 3; number <= lines; number++)
    cluster.request('c1', { kind: 'print', line: `line ${number}` });
  await expectEachOnce(
    cluster,
    cluster.operations,
    `c1 asked for ${lines} lines, and the reply to the first was lost`,
    advice,
  );
  return cluster;
}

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
  expectPagesInARow(cluster);
}

/** Fails a server whose page numbers begin again. */
function expectPagesInARow(cluster: Exchange): void {
  const printed = cluster.outputs('printed');
  const at = printed.findIndex(({ data }, index) => data.page - index !== printed[0]?.data.page);
  cluster.expect(
    at === -1,
    `${SERVER} printed a line on page ${printed[at - 1]?.data.page}, and the next one on page ${printed[at]?.data.page}`,
    printed[at],
    'Each line takes the next page, however many there are. Keep the page in a plain number that only grows by 1.',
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
