import { labTest, type Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../../given.ts';
import { adviceOnOddField } from '../causes/odd-fields.ts';
import { CONFIRM_AND_DELETE } from '../causes/remembered-answers.ts';
import { answeredInTurn, ask, type Asked, exchange, type Exchange, silence } from '../exchange.ts';
import { CONFIRM_WITHIN_MS, furtherLine, lastingExcess } from '../kept-answers.ts';
import { expectNoLeak, isLeaking } from '../leaks.ts';
import { largestGrowth, MOST_REMEMBERED, sizeOf } from '../memory.ts';
import { expectPrintedOnce } from '../paper.ts';
import { expectCountAfterEchoes } from './count-after-echoes.ts';
import { expectEchoesForgotten } from './echoes.ts';
import { expectStoredAnswersTold } from './exact-count.ts';
import { MANY } from './needed-answers.ts';

// Part B: a server forgets the answers that its clients have had, and says how many it keeps.

/** In characters. A stored answer is longer, because it has a kind and a page. A stored number or name of a request is shorter. */
const LESS_THAN_AN_ANSWER = 12;

/** More answers than a window of a common size has: 50, 64, 100 or 128. */
const BURST = 140;

const TELL_THE_COUNT =
  "After the server stores an answer, and after it deletes some, count the answers of all clients, and say that number with output('remembers', { answers }).";

export const memoryStaysBounded = labTest<FirstContact>({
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
      `${TELL_THE_COUNT} If you do so only when the count changes, check the count: a Map has a size, and Object.keys finds nothing in it.`,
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
    await expectBurstForgotten(subject);
    await expectCountAfterEchoes(subject);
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

/** Fails a server that deletes only so many of the answers that one message confirms, and leaves the others for ever. */
async function expectBurstForgotten(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  for (let number = 1; number <= BURST; number++)
    cluster.request('c1', { kind: 'print', line: `line ${number}` });
  await answeredInTurn(cluster, `each of ${BURST} lines that are open at once is answered`);
  const over = await lastingExcess(cluster, MOST_REMEMBERED, furtherLine);
  cluster.expect(
    over === undefined,
    `c1 has had the answers to ${BURST} lines that were open at once, and ${SERVER} still remembers ${cluster.outputs('remembers').at(-1)?.data.answers}`,
    cluster.outputs('remembers').at(-1),
    'One message may confirm any number of answers. Let the server delete all those below its number, not only the last few.',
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
    "Count the answers that the server keeps, of all clients together, and say that number with output('remembers', { answers })." +
      (told?.data.answers === 3
        ? ' 3 is the number of clients: the size of a Map of clients does not count the answers in it.'
        : ''),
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
