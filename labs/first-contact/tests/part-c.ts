import { explained, explainedStops, type LabTest, labTest, type Subject } from '@netsplit/harness';
import type { FirstContact, Request } from '../contract.ts';
import { SERVER } from '../given.ts';
import { dueAdditionWaits } from './causes/due-requests.ts';
import { nameIsInherited } from './causes/inherited-names.ts';
import {
  kindHasNoResponse,
  newCounterHasNoValue,
  repliesBeforeTheTurn,
  takenForAnEcho,
} from './causes/missing-values.ts';
import {
  addedNothing,
  answerDiffersFromOutput,
  answersTheOldValue,
  beganAgain,
  clientsAreMixed,
  countersAreMixed,
  takenForACopy,
  turnNeverComes,
} from './causes/store.ts';
import {
  answered,
  answeredInTurn,
  ask,
  type Asked,
  exchange,
  silence,
  told,
  valueOf,
} from './exchange.ts';
import { anAdditionAdds } from './invariants.ts';
import { lastingExcess } from './kept-answers.ts';
import { MOST_REMEMBERED } from './memory.ts';
import { expectNoPageFor, expectPagesAreNoCounter } from './part-b/pages.ts';
import {
  expectAnyName,
  expectLargeSum,
  expectManyCounters,
  expectNamesKeptApart,
} from './part-c/any-counter.ts';
import { add, COUNTERS, expectValue, read } from './part-c/counters.ts';
import { expectNoOldValueWhileCutOff } from './part-c/cut-off-reading.ts';
import { anAnswerNamesItsCounter, anOutputRepeatsItsRequest } from './part-c/fields.ts';
import { requestsKeepTheirOrder } from './part-c/order.ts';
import { theStoreIsNeverBroken } from './part-c/property.ts';
import { expectSumKept } from './part-c/second-addition.ts';
import { expectASecondReadingIsFresh } from './part-c/second-reading.ts';
import { expectWaitersForgotten } from './part-c/waiting-requests.ts';

// Part C: a counter store that a partition may stall and never break.

const countersCount = labTest<FirstContact>({
  id: 'C1',
  title:
    'counters count, each for itself, and an acknowledged addition shows in every later answer',
  reading: { work: 'saltzer-1984', section: 'Delivery guarantees' },
  guide:
    'Teach the server to add and read (see Add and Read in contract.ts). An addition is made first ' +
    'and answered second: what is answered is done.',
  run: async (subject) => {
    await expectSumKept(subject);
    const invariants = [anOutputRepeatsItsRequest, anAdditionAdds, anAnswerNamesItsCounter];
    const cluster = exchange(subject, { clients: 2, invariants });
    expectValue(cluster, await ask(cluster, 'c1', add('apples', 3)), 3);
    expectValue(cluster, await ask(cluster, 'c2', add('pears', 4)), 4);
    expectValue(cluster, await ask(cluster, 'c2', add('apples', 2)), 5);
    expectValue(cluster, await ask(cluster, 'c1', read('apples')), 5);
    expectValue(cluster, await ask(cluster, 'c1', read('pears')), 4);
    expectValue(cluster, await ask(cluster, 'c2', read('plums')), 0);
    const added = cluster.outputs('added').length;
    cluster.expect(
      added === 3,
      `three additions were made and ${SERVER} told of ${added}: output('added', { client, counter, amount, value })`,
      undefined,
      'Output each addition once, in the event in which the server makes it (see Outputs in contract.ts). A reading has no output.',
    );
    expectValue(
      cluster,
      await ask(cluster, 'c2', read('apples')),
      5,
      'The reading before this one was right. A reading changes nothing: check that the server neither deletes nor sets the counter there. All clients read the same counters.',
    );
    await expectAllKindsTogether(subject);
    await expectAnyName(subject);
    await expectASecondReadingIsFresh(subject);
    for (const request of [add('apples', 1), read('apples')])
      await expectNoPageFor(subject, request);
    await expectNamesKeptApart(subject);
    await expectLargeSum(subject);
    await expectPagesAreNoCounter(subject);
    await expectManyCounters(subject);
  },
});

/** Fails a server in which an echo or a line uses up a number, so that the next addition waits for ever for its turn. */
async function expectAllKindsTogether(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  const others: readonly Request[] = [
    { kind: 'echo', text: 'hello' },
    { kind: 'print', line: 'one' },
  ];
  for (const [index, request] of others.entries()) {
    await ask(cluster, 'c1', request);
    const addition = cluster.request('c1', add('apples', 1));
    await cluster.runFor(2000);
    cluster.expect(
      addition.answered,
      `nothing was lost, and the addition ${addition.id} that follows c1's ${request.kind} has no answer after 2000 ms`,
      cluster.delivered(({ node, atMs }) => node === SERVER && atMs > addition.invokedAtMs)[0],
      'An echo and a line have a number like any other request. When the server has performed one, the next number of that client is due.',
    );
    expectValue(cluster, addition, index + 1);
  }
}

const readingsNeverGoBack = labTest<FirstContact>({
  id: 'C3',
  title: "a client's readings never go back, however its messages overtake one another",
  reading: { work: 'saltzer-1984', section: 'Guaranteeing FIFO message delivery' },
  guide:
    'A reading has a place in the order too, though it changes nothing: serve it when its number is ' +
    'due, and answer a copy of it with what it saw then.',
  run: async (subject) => {
    const cluster = exchange(subject, {
      clients: 2,
      network: { delayMs: { kind: 'uniform', minMs: 1, maxMs: 60 }, lossProbability: 0.2 },
      invariants: [anAnswerNamesItsCounter],
    });
    const readings: Asked[] = [];
    for (let round = 0; round < 15; round++) {
      cluster.request('c2', add('apples', 1));
      readings.push(cluster.request('c1', read('apples')));
      await cluster.runFor(10);
    }
    await answeredInTurn(cluster, 'each reading and each addition is answered');
    for (const [index, reading] of readings.slice(1).entries()) {
      const earlier = readings[index];
      if (earlier === undefined) continue;
      cluster.expect(
        (valueOf(earlier) ?? Infinity) <= (valueOf(reading) ?? -Infinity),
        `c1 read apples twice, ${earlier.id} and then ${reading.id}, and saw ${valueOf(earlier)} and then ${valueOf(reading)}`,
        reading,
      );
    }
  },
});

const aPartitionStallsOnlyTheCutOff = labTest<FirstContact>({
  id: 'C4',
  title: 'a partition stalls the client that is cut off, breaks nothing, and stalls nobody else',
  reading: { work: 'waldo-1994', section: 'Partial Failure and Concurrency' },
  guide:
    'What one client waits for must not hold up another: whatever the server keeps in order, it ' +
    'keeps in order for each client by itself.',
  run: async (subject) => {
    // The first addition of c1 is made, and its reply is lost. The second never arrives, so the server holds
    // back the two requests after it. Then c1 is cut off for three seconds.
    const cluster = exchange(subject, {
      clients: 2,
      faults: [
        silence(SERVER, 'c1', 20),
        { kind: 'link', atMs: 10, from: 'c1', to: SERVER, lossProbability: 1, forMs: 2 },
      ],
    });
    const before = cluster.request('c1', add('apples', 10));
    await cluster.runFor(11);
    const open = [cluster.request('c1', add('apples', 100))];
    await cluster.runFor(2);
    open.push(cluster.request('c1', add('pears', 1)), cluster.request('c1', read('apples')));
    await cluster.runFor(7);
    cluster.partition(['c1'], ['c2', SERVER]);
    const others = [add('apples', 5), read('apples')].map((request) =>
      cluster.request('c2', request),
    );
    await answered(cluster, 'c2 is answered while c1 is cut off', ...others);
    await cluster.runFor(3000);
    const impossible = open.find((operation) => operation.answered);
    cluster.expect(
      impossible === undefined,
      `${impossible?.id} was answered while c1 was cut off from ${SERVER}: only the server knows the counters`,
    );
    cluster.heal();
    await answered(cluster, 'c1 is answered once the network has healed', before, ...open);
    const advice =
      'First make C1 and C2 pass. Then look for a Map or a number of the server that two clients share: each client needs its own answers, its own waiting requests and its own number that is due. Only the counters are shared.';
    // A client may wait a moment before it sends. Then the cut comes first, and so does the addition of c2.
    const isSecond = cluster.outputs('added')[0]?.data.client === 'c2';
    expectValue(cluster, before, isSecond ? 15 : 10, advice);
    expectValue(cluster, await ask(cluster, 'c2', read('apples')), 115, advice);
    expectValue(cluster, await ask(cluster, 'c2', read('pears')), 1, advice);
    await expectNoOldValueWhileCutOff(subject);
  },
});

const manyOpenRequestsAddUp = labTest<FirstContact>({
  id: 'C5',
  title: 'with twenty requests open at once on a bad link, every addition counts once',
  reading: {
    work: 'birrell-nelson-1984',
    section: 'Packet-Level Transport Protocol: Simple Calls',
  },
  guide:
    'One timer, one number and one remembered answer for each open request. When a late request ' +
    'arrives and others waited for it, each of them gets its answer.',
  run: async (subject) => {
    const cluster = exchange(subject, {
      network: {
        delayMs: { kind: 'uniform', minMs: 1, maxMs: 10 },
        lossProbability: 0.3,
        duplicateProbability: 0.3,
      },
    });
    const additions = Array.from({ length: 20 }, (_, index) =>
      cluster.request('c1', add(COUNTERS[index % 2] ?? 'apples', 1)),
    );
    await answeredInTurn(cluster, 'each of twenty additions is answered');
    const added = cluster.outputs('added');
    cluster.expect(
      added.length <= additions.length,
      `c1 asked for ${additions.length} additions, and ${SERVER} made ${added.length}`,
      added.find(({ data }, index) => data.counter !== COUNTERS[index % 2]) ?? added.at(-1),
      'A copy of a request adds nothing. If the request has taken effect, send the remembered answer. If it still waits for its turn, the copy must not wait beside it: keep waiting requests under their numbers.',
    );
    for (const [index, addition] of additions.entries()) {
      const value = Math.floor(index / 2) + 1;
      const made = added[index];
      cluster.expect(
        valueOf(addition) === value || made?.data.value !== value,
        `${told(addition)}, but ${SERVER} made this addition at #${made?.event} with the value ${value}`,
        made,
        'The addition is right, and its answer is that of another request. Each reply carries the number and the answer of its own request, also if one event serves several. A copy gets the remembered answer, not the present value.',
      );
      expectValue(cluster, addition, value);
    }
    expectValue(cluster, await ask(cluster, 'c1', read('apples')), 10);
    expectValue(cluster, await ask(cluster, 'c1', read('pears')), 10);
    await expectCountsForgotten(subject);
    await expectWaitersForgotten(subject);
  },
});

/** Fails a server that forgets the answers to lines, and keeps those to additions or readings. */
async function expectCountsForgotten(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  for (let round = 0; round < 2 * MOST_REMEMBERED; round++) {
    await ask(cluster, 'c1', add('apples', round + 1));
    await ask(cluster, 'c1', read('apples'));
  }
  const over = await lastingExcess(cluster, MOST_REMEMBERED, () => read('apples'));
  cluster.expect(
    over === undefined,
    `${SERVER} remembers ${over?.data.answers} answers to additions and readings, and c1 has only one request open at a time`,
    over,
    'Forget the answer to an addition or a reading like the answer to a line in part B: when its client says that it has it.',
  );
}

export const partC: readonly LabTest[] = [
  ...explained(
    explainedStops(
      [countersCount],
      nameIsInherited,
      takenForAnEcho,
      kindHasNoResponse,
      newCounterHasNoValue,
    ),
    turnNeverComes,
    takenForACopy,
    countersAreMixed,
    beganAgain,
    addedNothing,
    answersTheOldValue,
    answerDiffersFromOutput,
  ),
  ...explained(explainedStops([requestsKeepTheirOrder], repliesBeforeTheTurn), dueAdditionWaits),
  readingsNeverGoBack,
  ...explained([aPartitionStallsOnlyTheCutOff], clientsAreMixed),
  manyOpenRequestsAddUp,
  theStoreIsNeverBroken,
];
