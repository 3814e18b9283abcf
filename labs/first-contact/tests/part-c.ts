import { clusterProperty, labTest, linkFaults, oneWayCuts, partitions } from '@netsplit/harness';
import { explained, explainedStops } from '@netsplit/harness';
import { requests, scene, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { FirstContact, Request } from '../contract.ts';
import { SERVER } from '../given.ts';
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
} from './causes/store.ts';
import { dueAdditionWaits } from './causes/due-requests.ts';
import { clientsAreMixed, countersAreMixed, turnNeverComes } from './causes/store.ts';
import { answered, ask, EVENTUALLY_MS, exchange, shown, told, valueOf } from './exchange.ts';
import { silence, slowness, type Asked, type Exchange, type ExchangeAct } from './exchange.ts';
import { answeredInTurn, LONG_SILENCE_MS, longSilence, MANY_EVENTS } from './exchange.ts';
import { anAnswerNamesItsCounter, anOutputRepeatsItsRequest } from './part-c/fields.ts';
import { expectNoPageFor, expectPagesAreNoCounter } from './part-b/pages.ts';
import { expectNoOldValueWhileCutOff } from './part-c/cut-off-reading.ts';
import { expectNoLaterAdditionShown } from './part-c/earlier-reading.ts';
import { expectASecondReadingIsFresh } from './part-c/second-reading.ts';
import { aClientNeverGoesBack, additionsKeepTheirOrder } from './invariants.ts';
import { anAdditionAdds, anAdditionIsMadeOnce } from './invariants.ts';
import { anAnswerShowsWhatWasAcknowledged } from './invariants.ts';
import { lastingExcess } from './kept-answers.ts';
import { MOST_REMEMBERED } from './memory.ts';
import { aClientHadSeveralRequestsOpen, aMessageOvertookAnother } from './needs.ts';
import { aPartitionCutAClientOff, aReplyWasLostAfterTheEffect } from './needs.ts';
import {
  expectEchoInTurn,
  expectOwnAnswers,
  expectWaitersForgotten,
} from './part-c/waiting-requests.ts';

// Part C: a counter store that a partition may stall and never break.

const COUNTERS = ['apples', 'pears', 'plums'];

/** More requests than a small buffer has room for: 32, 64 or 128. */
const LONG_QUEUE = 140;

const countersCount = labTest<FirstContact>({
  id: 'C1',
  title:
    'counters count, each for itself, and an acknowledged addition shows in every later answer',
  reading: { work: 'saltzer-1984', section: 'Delivery guarantees' },
  guide:
    'Teach the server to add and read (see Add and Read in contract.ts). An addition is made first ' +
    'and answered second: what is answered is done.',
  run: async (subject) => {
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
    await expectAllKindsTogether(subject);
    await expectAnyName(subject);
    await expectASecondReadingIsFresh(subject);
    for (const request of [add('apples', 1), read('apples')])
      await expectNoPageFor(subject, request);
    await expectNamesKeptApart(subject);
    await expectLargeSum(subject);
    await expectPagesAreNoCounter(subject);
  },
});

/** Fails a server whose counters have 32 bits. Each amount fits into them, and the sum does not. */
async function expectLargeSum(subject: Subject<FirstContact>): Promise<void> {
  const amount = 2_000_000_001;
  const cluster = exchange(subject);
  for (const times of [1, 2, 3]) {
    expectValue(
      cluster,
      await ask(cluster, 'c1', add('apples', amount)),
      times * amount,
      'A counter may outgrow 32 bits. Keep it in a plain number, or in an integer of 64 bits. `| 0`, `>>> 0` and an Int32Array cut it off.',
    );
  }
}

/** Fails a server for which some name of a counter has a meaning of its own. */
async function expectAnyName(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  for (const counter of ['', 'constructor']) {
    const addition = await ask(cluster, 'c1', add(counter, 2));
    cluster.expect(
      valueOf(addition) === 2,
      `c1 added 2 to the new counter '${counter}' and was answered ${shown(addition)}: every counter begins at 0`,
      addition,
      "Any text may name a counter. Keep the counters in a Map: a plain object already has a property 'constructor'.",
    );
  }
}

/** Fails a server that takes two names for one because they are alike. */
async function expectNamesKeptApart(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  for (const counter of ['apples: red', 'apples', 'Apples', 'apples ', 'apples: green']) {
    const addition = await ask(cluster, 'c1', add(counter, 2));
    cluster.expect(
      valueOf(addition) === 2,
      `c1 added 2 to the new counter '${counter}' and was answered ${shown(addition)}. It had added only to counters with other names`,
      addition,
      'Two names that differ in any character name two counters. Use the whole name as the key, unchanged.',
    );
  }
}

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

const requestsKeepTheirOrder = labTest<FirstContact>({
  id: 'C2',
  title: "a client's requests take effect in the order in which it made them",
  reading: { work: 'saltzer-1984', section: 'Guaranteeing FIFO message delivery' },
  guide:
    'The numbers already say in which order the client asked. Let a request that came too early wait ' +
    'until all before it have taken effect.',
  run: async (subject) => {
    // The first message takes so long that the second overtakes it.
    const cluster = exchange(subject, { faults: [slowness('c1', SERVER, 1000, 3)] });
    const addition = cluster.request('c1', add('apples', 7));
    await cluster.runFor(4);
    const reading = cluster.request('c1', read('apples'));
    await answered(cluster, 'an addition and a reading are answered', addition, reading);
    const added = cluster.outputs('added');
    cluster.expect(
      added.length <= 1,
      `c1 asked for one addition, and ${SERVER} made ${added.length}`,
      added[1],
      'When the turn of a waiting request comes, perform that request, not the one in the message that has just arrived. A copy of a request adds nothing.',
    );
    expectValue(cluster, addition, 7);
    cluster.expect(
      valueOf(reading) !== 0,
      `${addition.id} added 7 to apples, and after it ${told(reading)}: the reading took effect before the addition`,
      reading,
    );
    expectValue(cluster, reading, 7);
    cluster.expect(
      added.length > 0,
      `${told(addition)}, and ${SERVER} did not tell of it: output('added', { client, counter, amount, value })`,
      addition,
      'First make C1 pass: this test reads the order of the effects from the outputs of the server.',
    );
    await expectLinesInOrder(subject);
    await expectEchoInTurn(subject);
    await expectManyToWait(subject);
    await expectLongWait(subject);
    await expectOwnAnswers(subject);
    await expectStopAtSecondGap(subject);
    await expectNoLaterAdditionShown(subject);
  },
});

/** Fails a server that keeps only additions and readings in order, or each kind of request by itself. */
async function expectLinesInOrder(subject: Subject<FirstContact>): Promise<void> {
  const pairs: readonly (readonly [Request, Request])[] = [
    [print('one'), print('two')],
    [add('apples', 1), print('two')],
    [print('one'), add('apples', 1)],
  ];
  for (const [first, second] of pairs) {
    const cluster = exchange(subject, { faults: [silence('c1', SERVER, 1)] });
    cluster.request('c1', first);
    await cluster.runFor(2);
    cluster.request('c1', second);
    await expectEffectsInOrder(
      cluster,
      'Keep one order for each client, not one for each kind of request or each counter. Let every request, a line too, wait until all earlier ones of its client have taken effect.',
    );
  }
}

/** Fails a server that stops waiting for a missing request when many others wait behind it. */
async function expectManyToWait(subject: Subject<FirstContact>): Promise<void> {
  const faults = [silence('c1', SERVER, 1)];
  const cluster = exchange(subject, { faults, maxEvents: MANY_EVENTS });
  cluster.request('c1', add('apples', 1));
  await cluster.runFor(2);
  for (let amount = 2; amount <= LONG_QUEUE; amount++) cluster.request('c1', add('apples', amount));
  await expectEffectsInOrder(
    cluster,
    'The server never skips a missing number, however many requests wait behind it. If it has no room for an early request, it may drop that one: the client sends it again. ' +
      'If the client holds requests back, it numbers them in the order in which they were made.',
  );
}

/** Fails a server that stops waiting for a missing request after some time. */
async function expectLongWait(subject: Subject<FirstContact>): Promise<void> {
  const faults = [silence('c1', SERVER, 1), longSilence('c1', SERVER, 3)];
  const cluster = exchange(subject, { faults, maxEvents: MANY_EVENTS });
  cluster.request('c1', add('apples', 1));
  await cluster.runFor(2);
  cluster.request('c1', add('apples', 2));
  await cluster.runFor(LONG_SILENCE_MS);
  await expectEffectsInOrder(
    cluster,
    'The server never skips a missing number, however long it waits: the client may be cut off, and sends it again.',
  );
}

/** Fails a server that performs all waiting requests when the first of two missing ones arrives. */
async function expectStopAtSecondGap(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { faults: [silence('c1', SERVER, 3)] });
  for (const amount of [1, 2, 3]) {
    cluster.request('c1', add('apples', amount));
    await cluster.runFor(2);
  }
  await cluster.runFor(2000);
  await expectEffectsInOrder(
    cluster,
    'Two requests were missing here. When one arrives, perform waiting requests only while the next number is there. Stop at the next gap.',
  );
}

/** Runs until all requests are answered, and expects their effects in the order of the requests. All are lines or additions of c1. */
async function expectEffectsInOrder(cluster: Exchange, advice: string): Promise<void> {
  const expectOrder = (): void => {
    const effects = cluster.acts.filter(
      (act) => act.kind === 'output' && act.output !== 'remembers',
    );
    for (const [index, effect] of effects.entries()) {
      const due = cluster.operations[index];
      const done = cluster.operations.findIndex(({ request }) => isEffectOf(effect, request));
      cluster.expect(
        done <= index,
        `${cluster.operations[done]?.id} took effect before ${due?.id}, and c1 made ${due?.id} first`,
        effect,
        advice,
      );
    }
  };
  // A request that the server has skipped may never be answered, so the first check comes before the wait.
  await cluster.runFor(10);
  expectOrder();
  await answeredInTurn(cluster, 'each request is answered, though the first message was lost');
  expectOrder();
}

function isEffectOf(act: ExchangeAct, request: Request): boolean {
  if (act.kind !== 'output') return false;
  if (act.output === 'printed') return request.kind === 'print' && request.line === act.data.line;
  return act.output === 'added' && request.kind === 'add' && request.amount === act.data.amount;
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

const theStoreIsNeverBroken = clusterProperty<FirstContact>({
  id: 'C6',
  title: 'no acknowledged addition is lost, none is made twice, and no reading goes back',
  reading: { work: 'waldo-1994', section: 'Partial Failure and Concurrency' },
  guide:
    'An addition whose reply was lost has taken effect: its retry gets the remembered answer. Compare the outputs ' +
    "'added' with the requests: which addition is missing, or was made twice?",
  violates: 'a partition may stall the store, and never breaks it',
  scene: scene({
    nodes: { client: [1, 3], server: 1 },
    network: { lossProbability: [0, 0.3], duplicateProbability: [0, 0.3], delayMs: [1, 40] },
    workload: requests<FirstContact>({
      to: 'client',
      request: fc.oneof(
        fc.record({
          kind: fc.constant('add' as const),
          counter: fc.constantFrom(...COUNTERS),
          amount: fc.integer({ min: 1, max: 9 }),
        }),
        fc.record({ kind: fc.constant('read' as const), counter: fc.constantFrom(...COUNTERS) }),
      ),
    }),
    operations: [1, 24],
    withinMs: 600,
    faults: [
      partitions({ forMs: [100, 600] }),
      oneWayCuts(),
      linkFaults({ lossProbability: [0.5, 1], delayMs: [50, 500], forMs: [10, 300] }),
    ],
  }),
  invariants: [
    anOutputRepeatsItsRequest,
    anAnswerNamesItsCounter,
    anAdditionAdds,
    anAdditionIsMadeOnce,
    additionsKeepTheirOrder,
    anAnswerShowsWhatWasAcknowledged,
    aClientNeverGoesBack,
  ],
  liveness: {
    goal: ({ operations }) => operations.every((operation) => operation.answered),
    withinMs: EVENTUALLY_MS,
    what: 'every request is answered',
  },
  check: async (cluster) => {
    const totals = totalsOf(cluster);
    for (const client of cluster.nodesOf('client')) await expectTotals(cluster, client, totals);
  },
  needs: [
    aReplyWasLostAfterTheEffect,
    aPartitionCutAClientOff,
    aMessageOvertookAnother,
    aClientHadSeveralRequestsOpen,
  ],
});

function add(counter: string, amount: number): Request {
  return { kind: 'add', counter, amount };
}

function print(line: string): Request {
  return { kind: 'print', line };
}

function read(counter: string): Request {
  return { kind: 'read', counter };
}

function totalsOf(cluster: Exchange): ReadonlyMap<string, number> {
  const totals = new Map(COUNTERS.map((counter) => [counter, 0]));
  for (const { request } of cluster.operations) {
    if (request.kind !== 'add') continue;
    totals.set(request.counter, (totals.get(request.counter) ?? 0) + request.amount);
  }
  return totals;
}

async function expectTotals(
  cluster: Exchange,
  client: NodeId,
  totals: ReadonlyMap<string, number>,
): Promise<void> {
  for (const [counter, total] of totals) {
    const reading = cluster.request(client, read(counter));
    await answered(cluster, 'a last reading is answered', reading);
    cluster.expect(
      valueOf(reading) === total,
      `the acknowledged additions to ${counter} make ${total}, and in the end ${told(reading)}`,
      reading,
    );
  }
}

function expectValue(cluster: Exchange, operation: Asked, value: number, advice?: string): void {
  cluster.expect(
    valueOf(operation) === value,
    `${told(operation)}: it is ${value} by then`,
    operation,
    advice,
  );
}

export const partC: readonly LabTest[] = [
  ...explained(
    explainedStops([countersCount], takenForAnEcho, kindHasNoResponse, newCounterHasNoValue),
    turnNeverComes,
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
