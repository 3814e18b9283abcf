import { labTest, type Subject } from '@netsplit/harness';
import type { FirstContact, Request } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { LONGEST_PAUSE_MS } from '../causes/long-timer.ts';
import {
  ANSWER_WITHIN_MS,
  answered,
  answeredInTurn,
  exchange,
  type Exchange,
  type ExchangeAct,
  LONG_SILENCE_MS,
  longSilence,
  MANY_EVENTS,
  silence,
  slowness,
  told,
  valueOf,
} from '../exchange.ts';
import { add, expectValue, print, read } from './counters.ts';
import { expectNoLaterAdditionShown } from './earlier-reading.ts';
import { expectEchoInTurn, expectOwnAnswers } from './waiting-requests.ts';

// Part C: a client's requests take effect in the order in which it made them.

/** More requests than a small buffer has room for: 32, 64 or 128. */
const LONG_QUEUE = 140;

/** More retries than programs commonly wait for: 20, 50 or 100. */
const LOST_RETRIES = 120;

const WAIT_THROUGH_COPIES =
  'The server never skips a missing number, however often a later request comes: each retry of the missing one may be lost, and the client sends it again.';

export const requestsKeepTheirOrder = labTest<FirstContact>({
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
    cluster.expect(
      added.length > 0 || valueOf(addition) !== 0,
      `${told(addition)}, and ${SERVER} has made no addition: that is the answer to the reading, which came first`,
      addition,
      'Keep a request that came too early under its own number, not under the one that is due. Each reply carries the number of its own request. If the reading is not to blame, make C1 pass.',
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
    await expectWaitThroughCopies(subject);
    await expectWaitThroughRounds(subject);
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
  // A third request comes before the first retry, because the server may look at the time only when a message comes.
  await cluster.runFor(LONG_SILENCE_MS + 1.5);
  cluster.request('c1', add('apples', 3));
  await expectEffectsInOrder(
    cluster,
    'The server never skips a missing number, however long it waits: the client may be cut off, and sends it again.',
  );
}

/** Fails a server that stops waiting for a missing request after many copies of the next. The link fails whenever the first request's timer fires. */
async function expectWaitThroughCopies(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { faults: [silence('c1', SERVER, 1)], maxEvents: MANY_EVENTS });
  cluster.request('c1', add('apples', 1));
  await cluster.runFor(10);
  let attempt = cluster.acts.find(({ kind }) => kind === 'requested');
  cluster.request('c1', add('apples', 2));
  for (let lost = 0; lost < LOST_RETRIES && cluster.outputs('added').length === 0; lost++) {
    const timer = cluster
      .pending()
      .find(({ kind, cause }) => kind === 'timer' && cause === attempt?.event);
    if (timer === undefined || timer.atMs > cluster.nowMs + LONGEST_PAUSE_MS) break;
    cluster.inject({ ...silence('c1', SERVER, 2), atMs: Math.floor(timer.atMs) - 1 });
    await cluster.runFor(Math.ceil(timer.atMs - cluster.nowMs));
    attempt = cluster.acts.findLast((act) => act.kind === 'timer' && act.name === timer.name);
  }
  await expectEffectsInOrder(cluster, WAIT_THROUGH_COPIES);
}

/** The same for a client that repeats all its requests at once. The link loses the first message of each round. */
async function expectWaitThroughRounds(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { maxEvents: MANY_EVENTS });
  const loseTheNext = (): void =>
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, from: 'c1', nth: 1, verdict: 'drop' });
  const attempts = (): number => cluster.sent(({ node }) => node === 'c1').length;
  const hasAdded = (): boolean => cluster.outputs('added').length > 0;
  loseTheNext();
  for (const amount of [1, 2]) cluster.request('c1', add('apples', amount));
  for (let lost = 0; lost < LOST_RETRIES && !hasAdded(); lost++) {
    const before = attempts();
    await cluster.runUntil(() => attempts() > before || hasAdded(), {
      withinMs: ANSWER_WITHIN_MS,
      what: 'c1 sends a lost request again',
    });
    // Each request may have a timer of its own for the same moment.
    await cluster.runFor(1);
    loseTheNext();
  }
  await expectEffectsInOrder(cluster, WAIT_THROUGH_COPIES);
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
