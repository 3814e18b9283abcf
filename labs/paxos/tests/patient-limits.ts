// Part F: a leader that returns, slow messages, many proposers, and the empty text.

import {
  type Cluster,
  type Invariant,
  labTest,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { DelayedSynod, Propose } from '../contract.ts';
import { HEARTBEAT_MS } from '../given.ts';
import { synodLaws } from './synod-laws.ts';

const work = 'chandra-toueg-1996';
const accuracy = { work, section: 'Failure detector properties: accuracy' };
const completeness = { work, section: 'Failure detector properties: completeness' };
const RED: Propose = { kind: 'propose', value: 'red' };

/** One acceptor and some patient proposers. */
function withProposers(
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

const leaderReturns = labTest<DelayedSynod>({
  id: 'F10',
  title: 'two proposers that hear each other again leave it to one of them',
  reading: accuracy,
  guide:
    'Ask before each ballot whether you still lead, also when your last ballot has timed out. Look at all proposers for that, not only at the one before you.',
  run: async (subject) => {
    const cluster = withProposers(subject, 3);
    for (const node of ['a1', 'p2']) cluster.crash(node);
    cluster.partition(['p1'], ['p3']);
    for (const proposer of ['p1', 'p3']) cluster.request(proposer, RED);
    await cluster.runFor(1000);
    cluster.heal();
    await cluster.runFor(1000);
    const from = cluster.eventCount;
    // Time-outs that double fire at least once more.
    await cluster.runFor(6000);
    const prepares = cluster.sent(({ message }) => message.kind === 'Prepare');
    cluster.expect(
      prepares.length > 0,
      'p1 and p3 were asked for a value, and neither has sent Prepare',
      cluster.operations[0],
      'First make F3 pass.',
    );
    const later = prepares.filter(({ event }) => event > from);
    const second = later.find(({ node }) => node !== later[0]?.node);
    cluster.expect(
      second === undefined,
      'p1 and p3 have heard each other for over a second, and both still begin ballots',
      second,
    );
  },
});

/** F4 lets a ballot's time grow by as little as 12 ms. At that rate it takes 670 s to reach four seconds. */
const GROWN_WITHIN_MS = 1_000_000;

const slowMessages = labTest<DelayedSynod>({
  id: 'F11',
  title: 'a value is chosen though each message takes a second',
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
    'Stop saying Alive when you know the value. The empty text is a value, and JavaScript takes it for false: compare with null or undefined.',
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

export const patientLimits: readonly LabTest[] = [
  leaderReturns,
  slowMessages,
  elevenProposers,
  emptyValue,
];
