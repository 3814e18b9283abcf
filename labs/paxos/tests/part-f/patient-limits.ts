// Part F: a leader that returns, slow messages, many proposers, and the empty text.

import {
  type Cluster,
  type Invariant,
  labTest,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { DelayedSynod, Propose } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ballotsOf } from '../causes/patient-stalls.ts';
import { synodLaws } from '../synod-laws.ts';
import { expectGrowingPatience } from './growing-patience.ts';
import { ballotsAfter } from './new-ballots.ts';

const work = 'chandra-toueg-1996';
const accuracy = { work, section: 'Failure detector properties: accuracy' };
const completeness = { work, section: 'Failure detector properties: completeness' };
const RED: Propose = { kind: 'propose', value: 'red' };

/** One acceptor and some patient proposers. */
export function withProposers(
  subject: Subject<DelayedSynod>,
  count: number,
  delayMs = 5,
): Cluster<DelayedSynod> {
  const proposers = Array.from({ length: count }, (_, at) => [`p${at + 1}`, 'patient-proposer']);
  return subject.cluster({
    nodes: { a1: 'acceptor', ...Object.fromEntries(proposers) },
    // The rules look at the messages of part A, and ignore Alive.
    invariants: synodLaws as unknown as readonly Invariant<DelayedSynod>[],
    network: { delayMs },
    maxEvents: 500_000,
  });
}

/** Of `count` proposers, only two are up. */
async function expectOneLeader(
  subject: Subject<DelayedSynod>,
  count: number,
  [one, other]: readonly [string, string],
): Promise<void> {
  const cluster = withProposers(subject, count);
  for (const node of cluster.nodes) if (node !== one && node !== other) cluster.crash(node);
  cluster.partition([one], [other]);
  for (const proposer of [one, other]) cluster.request(proposer, RED);
  await cluster.runFor(1000);
  cluster.heal();
  await cluster.runFor(1000);
  const from = cluster.eventCount;
  // Time-outs that double fire at least once more.
  await cluster.runFor(6000);
  const prepares = ballotsAfter(cluster, 0);
  cluster.expect(
    prepares.length > 0,
    `${one} and ${other} were asked for a value, and neither has sent Prepare`,
    cluster.operations[0],
    'First make F3 pass.',
  );
  const later = prepares.filter(({ event }) => event > from);
  const second = later.find(({ node }) => node !== later[0]?.node);
  cluster.expect(
    second === undefined,
    `${one} and ${other} have heard each other for over a second, and both still begin ballots`,
    second,
  );
}

const leaderReturns = labTest<DelayedSynod>({
  id: 'F10',
  title: 'two proposers that hear each other again leave it to one of them',
  reading: accuracy,
  guide:
    'Ask before each ballot whether you still lead, also when your last ballot has timed out. You lead if you suspect every proposer before you. Looking at only one of them is not enough, nor is counting your suspects.',
  run: async (subject) => {
    await expectOneLeader(subject, 3, ['p1', 'p3']);
    await expectOneLeader(subject, 3, ['p1', 'p2']);
    await expectOneLeader(subject, 4, ['p3', 'p4']);
  },
});

/** F4 lets a ballot's time grow by as little as 12 ms. At that rate it takes 670 s to reach four seconds. */
const GROWN_WITHIN_MS = 1_000_000;

/** A ballot then takes longer than the usual limits of a back-off: up to a minute. */
const SLOWEST_MS = 16_000;
/** Code with a fast timer reaches this before the time is over, and is not judged. */
const MOST_EVENTS = 150_000;
/** Fewer ballots may be short by chance. */
const LEAST_BALLOTS = 10;
/** A time that grows in equal steps doubles from the first quarter of a run to its end. */
const LEAST_GROWTH = 1.02;

/** A time that grows in steps of 50 ms is ten seconds after the first of these spans. The second shows a limit there. */
const SPANS_MS = [GROWN_WITHIN_MS, 5 * GROWN_WITHIN_MS];

/** Time-outs that grow in small steps would need days for an answer, so it is enough that they still grow. */
async function expectGrowth(subject: Subject<DelayedSynod>): Promise<void> {
  const cluster = withProposers(subject, 1, SLOWEST_MS);
  const asked = cluster.request('p1', RED);
  for (const spanMs of SPANS_MS) {
    while (cluster.nowMs < spanMs) {
      await cluster.runFor(SLOWEST_MS);
      if (asked.answered || cluster.eventCount > MOST_EVENTS) return;
    }
    const ballots = ballotsOf(cluster, 'p1');
    const timesMs = ballots.map(({ atMs }, at) => (ballots[at + 1]?.atMs ?? cluster.nowMs) - atMs);
    const early = ballots.filter(({ atMs }) => atMs < spanMs / 4).length;
    const longestMs = Math.max(...timesMs);
    cluster.expect(
      ballots.length - early < LEAST_BALLOTS ||
        longestMs > LEAST_GROWTH * Math.max(...timesMs.slice(0, early)),
      `each message now takes ${SLOWEST_MS} ms, and a ballot needs four of them. p1 has begun ${ballots.length} ballots, and their time has stopped growing at ${Math.round(longestMs)} ms`,
      ballots.at(-1),
    );
  }
}

const slowMessages = labTest<DelayedSynod>({
  id: 'F11',
  title: 'a value is chosen though each message takes a second or more',
  reading: accuracy,
  guide:
    'Nobody tells you the longest delay. If a ballot leads nowhere, give the next one more time, without an upper limit.',
  run: async (subject) => {
    const cluster = withProposers(subject, 1, 1000);
    const asked = cluster.request('p1', RED);
    await cluster.runUntil(() => asked.answered, {
      withinMs: GROWN_WITHIN_MS,
      what: 'p1 answers which value is chosen. A ballot takes four seconds',
    });
    await expectGrowth(subject);
  },
});

const elevenProposers = labTest<DelayedSynod>({
  id: 'F12',
  title: 'one of eleven proposers suspects all others',
  reading: completeness,
  guide: 'The name of a proposer may have more than one digit, and p10 begins with p1.',
  run: async (subject) => {
    for (const proposer of ['p1', 'p11']) {
      const cluster = withProposers(subject, 11);
      const asked = cluster.request(proposer, RED);
      await cluster.runUntil(() => asked.answered, {
        withinMs: 60_000,
        what: `${proposer} answers which value is chosen, though the ten others were asked nothing`,
      });
    }
  },
});

const emptyValue = labTest<DelayedSynod>({
  id: 'F13',
  title: 'proposers that know that the empty text is chosen stop saying Alive',
  reading: completeness,
  guide:
    'Stop saying Alive when you know the value, also if Learn has told you. If you do so already: the empty text is a value, and JavaScript takes it for false: compare with null or undefined.',
  run: async (subject) => {
    const cluster = withProposers(subject, 2);
    for (const proposer of ['p1', 'p2']) cluster.request(proposer, { ...RED, value: '' });
    await cluster.runUntil(() => cluster.operations.every(({ answered }) => answered), {
      withinMs: 10_000,
      what: 'p1 and p2 answer that the empty text is chosen',
    });
    // A last timer may still fire.
    await cluster.runFor(2 * HEARTBEAT_MS);
    const from = cluster.eventCount;
    await cluster.runFor(2 * HEARTBEAT_MS);
    const [alive] = cluster.sent(({ event, message }) => event > from && message.kind === 'Alive');
    cluster.expect(
      alive === undefined,
      `${alive?.node} has answered that '' is chosen, and still says Alive`,
      alive,
    );
  },
});

const SILENCE_MS = 2000;
const SILENCES_IN_A_ROW = 4;
/** Patience may begin near zero and grow by 5 ms with each mistake. It has to outlast a silence and the heartbeats around it. */
const MOST_SILENCES = (SILENCE_MS + 2 * HEARTBEAT_MS) / 5 + SILENCES_IN_A_ROW;
/** A leader begins another ballot in this time, unless its time-outs grow so fast that it begins none in four silences. */
const CALM_MS = 12_000;

const longSilences = labTest<DelayedSynod>({
  id: 'F14',
  title: 'proposers learn to wait through silences of two seconds and more',
  reading: accuracy,
  guide:
    'Nobody tells you the longest silence. Each time that a suspected proposer is heard again, wait longer for it, without an upper limit.',
  run: async (subject) => {
    const cluster = withProposers(subject, 2);
    cluster.crash('a1');
    for (const proposer of ['p1', 'p2']) cluster.request(proposer, RED);
    await cluster.runFor(CALM_MS);
    const leader = ballotsAfter(cluster, 0).at(-1)?.node;
    cluster.expect(
      leader !== undefined,
      'p1 and p2 were asked for a value, and neither has sent Prepare',
      cluster.operations[0],
      'First make F3 pass.',
    );
    const rivalAfter = (from: number): ReturnType<typeof cluster.sent>[number] | undefined =>
      ballotsAfter(cluster, from).findLast(({ node }) => node !== leader);
    let rival;
    for (let silences = 0; silences < MOST_SILENCES; silences += SILENCES_IN_A_ROW) {
      const from = cluster.eventCount;
      for (let count = 0; count < SILENCES_IN_A_ROW; count++) {
        cluster.partition(['p1'], ['p2']);
        await cluster.runFor(SILENCE_MS);
        cluster.heal();
        await cluster.runFor(3 * HEARTBEAT_MS);
      }
      rival = rivalAfter(from);
      if (rival === undefined) return expectGrowingPatience(cluster, leader === 'p1' ? 'p2' : 'p1');
    }
    // In another design, the two may have agreed on the other one as their leader.
    const from = cluster.eventCount;
    await cluster.runFor(CALM_MS);
    cluster.expect(
      rivalAfter(from) !== undefined,
      `${leader} was silent for two seconds and then heard again, ${MOST_SILENCES} times, and ${rival?.node} still begins a ballot in such a silence`,
      rival,
    );
  },
});

export const patientLimits: readonly LabTest[] = [
  leaderReturns,
  slowMessages,
  elevenProposers,
  emptyValue,
  longSilences,
];
