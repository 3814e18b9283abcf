// Part F: why Paxos may never end, and what lets it end. An adversary delays messages, and loses none.

import {
  clusterProperty,
  type Invariant,
  labTest,
  type LabTest,
  requests,
  scene,
  type Subject,
  swarm,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { DelayedSynod } from '../contract.ts';
import type { UnderWay } from '../given.ts';
import { ballotsOf, type Delayed, delayed, longestWait, playOn } from '../scenarios/adversary.ts';
import { endLoss } from './end-of-loss.ts';
import { ballotsAfter } from './part-f/new-ballots.ts';
import { synodLaws } from './synod-laws.ts';

// They look at the messages of part A, and Alive is none of them.
const invariants = synodLaws as unknown as readonly Invariant<DelayedSynod>[];

const detectors = 'chandra-toueg-1996';
const impossible = { work: 'fischer-1985', section: '3, Main Result' };

/** The adversary has won when this many ballots have begun and nobody knows a chosen value. */
const BALLOTS = 50;
/** A message has to arrive before more ballots than this have begun after it was sent. */
const MOST_WAITED = 10;

/** Until then, the adversary of F4 may delay messages for as long as it likes. */
const UNBOUNDED_MS = 3000;
const BOUNDED_MS = 63_000;
/** Ballots without a pause would take minutes to play until `BOUNDED_MS`. */
const MOST_BALLOTS = 3000;

const UP_TO_300_MS = { kind: 'uniform', minMs: 1, maxMs: 300 } as const;

const ACCEPTORS = { a1: 'acceptor', a2: 'acceptor', a3: 'acceptor' };

function patient(count: number): Record<string, string> {
  return Object.fromEntries(
    Array.from({ length: count }, (_, at) => [`p${at + 1}`, 'patient-proposer']),
  );
}

/**
 * Delivers the waiting copies of a message that has just arrived. They tell its receiver nothing new. One by one, the copies of a
 * proposer that repeats its requests could pile up faster than a fair adversary delivers them.
 */
function deliverCopies(cluster: Delayed, acts: Delayed['acts']): void {
  const arrived = acts.find((act) => act.kind === 'delivered');
  if (arrived === undefined) return;
  const text = JSON.stringify(arrived.message);
  for (const event of cluster.pending()) {
    const { from, node, atMs, body } = event;
    if (from !== arrived.from || node !== arrived.node || atMs > cluster.nowMs) continue;
    if (JSON.stringify(body) === text) cluster.take(event);
  }
}

/** Lets the adversary play, and fails the test if a value is chosen or a message never arrives. */
function staysUndecided(subject: Subject<DelayedSynod>, cluster: Delayed): void {
  const functions = subject.functions();
  const choose = (underWay: readonly UnderWay[]): number | null =>
    functions.call('nextToArrive', underWay);
  const ballots = ballotsOf(cluster);
  while (ballots().length < BALLOTS) {
    const before = cluster.acts.length;
    const goesOn = playOn(cluster, choose);
    deliverCopies(cluster, cluster.acts.slice(before));
    const [answer] = cluster.operations.some(({ answered }) => answered) ? cluster.responses() : [];
    cluster.expect(
      answer === undefined,
      `${answer?.node ?? ''} answered that '${answer?.response.value ?? ''}' is chosen, after ${ballots().length} ballots. The adversary has to prevent that for ${BALLOTS}`,
      answer,
    );
    const oldest = longestWait(cluster.pending(), ballots());
    cluster.expect(
      goesOn || cluster.pending().length > 0,
      `after ${ballots().length} ballots no message is under way, and no timer is set. The adversary plays against your proposers of part A: they have to go on`,
      cluster.eventCount,
    );
    cluster.expect(
      goesOn && oldest.ballots <= MOST_WAITED,
      `${oldest.message} is still under way, and ${oldest.ballots} ballots have begun since it was sent. The adversary may delay a message, and not lose it`,
      cluster.eventCount,
    );
  }
}

const twoProposers = labTest<DelayedSynod>({
  id: 'F1',
  title: 'delays alone keep two proposers undecided, and every message arrives',
  reading: impossible,
  guide:
    'The arrival of which message decides? Let all others arrive, and this one only when it does no harm any more. While it has to wait, return null.',
  run: async (subject) => staysUndecided(subject, delayed(subject, 'proposer')),
});

const threeProposers = labTest<DelayedSynod>({
  id: 'F2',
  title: 'the same adversary keeps three proposers and five acceptors undecided',
  reading: impossible,
  guide:
    'Do not think of names or of a fixed order: which of the messages under way can still be accepted by a majority? Of the others, let the oldest arrive first: a new message takes 5 ms, and meanwhile timers fire.',
  run: async (subject) =>
    staysUndecided(subject, delayed(subject, 'proposer', { acceptors: 5, proposers: 3 })),
});

const theSilentIsSuspected = labTest<DelayedSynod>({
  id: 'F3',
  title: 'a proposer that has crashed, or was asked nothing, holds nobody up',
  reading: { work: detectors, section: 'Failure detector properties: completeness' },
  guide:
    'Whoever waits for another proposer needs a timer: set it anew at each Alive. When it fires, suspect that proposer, and see whose turn it is now.',
  run: async (subject) => {
    const nodes = { ...ACCEPTORS, ...patient(3) };
    const cluster = subject.cluster({ nodes, invariants, network: { delayMs: 5 } });
    cluster.request('p1', { kind: 'propose', value: 'red' });
    await cluster.runFor(1);
    cluster.crash('p1');
    const asked = cluster.request('p3', { kind: 'propose', value: 'green' });
    await cluster.runUntil(() => asked.answered, {
      withinMs: 10_000,
      what: 'p3 answers which value is chosen, though p1 has crashed and p2 was asked nothing',
    });
  },
});

const boundedDelays = labTest<DelayedSynod>({
  id: 'F4',
  title: 'the adversary loses once no message takes longer than 300 ms',
  reading: { work: detectors, section: 'Failure detector properties: accuracy' },
  guide:
    'Nobody tells you the bound. A time-out that was too short has to grow, for Alive and for ballots. A ballot takes four messages, one after the other.',
  run: async (subject) => {
    const functions = subject.functions();
    const yours = (underWay: readonly UnderWay[]): number | null =>
      functions.call('nextToArrive', underWay);
    const slowest = (): null => null;
    for (const choose of [yours, slowest]) {
      const cluster = delayed(subject, 'patient-proposer', { proposers: 3, invariants });
      const isOver = (): boolean => cluster.operations.every(({ answered }) => answered);
      while (cluster.nowMs < UNBOUNDED_MS && !isOver() && playOn(cluster, choose));
      const begun = ballotsOf(cluster);
      while (cluster.nowMs < BOUNDED_MS && !isOver() && playOn(cluster, choose, 300)) {
        if (begun().length <= MOST_BALLOTS) continue;
        cluster.expect(
          false,
          `the proposers have begun more than ${MOST_BALLOTS} ballots in ${Math.round(cluster.nowMs)} ms, and not all of them know a chosen value`,
          cluster.sent().at(-1),
          'Ballots that follow each other without a pause stop each other. Begin one only when a timer fires and you lead, and not at each Refused.',
        );
      }
      const waiting = cluster.operations.filter(({ answered }) => !answered);
      cluster.expect(
        isOver(),
        `for ${(BOUNDED_MS - UNBOUNDED_MS) / 1000} s no message has taken longer than 300 ms, and ${waiting.map(({ node }) => node).join(' and ')} did not answer which value is chosen`,
        waiting[0],
      );
    }
  },
});

const oneIsTrusted = labTest<DelayedSynod>({
  id: 'F5',
  title: 'in the end, all proposers leave it to the same one',
  reading: { work: detectors, section: 'Failure detector properties: accuracy' },
  guide:
    'Alive from a suspected proposer says that the time-out was too short: trust it again, and wait for longer from now on. Of those that you trust, the first one begins ballots.',
  run: async (subject) => {
    const nodes = { ...ACCEPTORS, ...patient(3) };
    const cluster = subject.cluster({ nodes, invariants, network: { delayMs: UP_TO_300_MS } });
    // Without a majority nobody can succeed, so all go on for ever.
    cluster.crash('a2');
    cluster.crash('a3');
    for (const [at, value] of ['red', 'blue', 'green'].entries()) {
      cluster.request(`p${at + 1}`, { kind: 'propose', value });
    }
    // Random delays alone may cause a right detector's last mistake at any time. These silences are longer than any later one, so
    // that it has made its mistakes before the test counts.
    const proposers = Object.keys(patient(3));
    const links = proposers.flatMap((one) =>
      proposers.filter((other) => other !== one).map((other): [string, string] => [one, other]),
    );
    for (let atMs = 1000; atMs < 30_000; atMs += 1000)
      cluster.inject({ kind: 'hold', atMs, links, forMs: 600 });
    await cluster.runFor(40_000);
    const from = cluster.eventCount;
    await cluster.runFor(20_000);
    const later = ballotsAfter(cluster, from);
    const [first, ...others] = new Set(later.map(({ node }) => node));
    cluster.expect(
      others.length === 0,
      `for 10 s no message has taken longer than 300 ms, and ${[first, ...others].join(' and ')} still begin ballots and disturb each other`,
      later.find(({ node }) => node === others[0]),
    );
    cluster.restart('a2');
    await cluster.runUntil(() => cluster.operations.every(({ answered }) => answered), {
      withinMs: 120_000,
      what: 'all proposers answer which value is chosen, now that a majority of the acceptors is up',
    });
  },
});

const whateverFails = clusterProperty<DelayedSynod>({
  id: 'F6',
  title: 'one value is chosen, whatever fails; and every patient proposer learns it',
  reading: { work: detectors, section: 'Failure detector properties: accuracy' },
  guide:
    'First make F3 to F5 pass. A message may be lost: who repeats it? A proposer that has answered is silent: who tells the others what it knows?',
  violates: 'only a single value is chosen',
  scene: scene<DelayedSynod>({
    nodes: { acceptor: 3, 'patient-proposer': [2, 3] },
    network: { lossProbability: [0, 0.2], delayMs: [1, 60] },
    workload: requests<DelayedSynod>({
      to: 'patient-proposer',
      request: fc.nat(99).map((number) => ({ kind: 'propose', value: `value ${number}` })),
    }),
    operations: [2, 5],
    withinMs: 800,
    faults: swarm(),
  }),
  invariants,
  prepare: endLoss,
  liveness: {
    goal: ({ operations }) => operations.every(({ answered, abandoned }) => answered || abandoned),
    withinMs: 120_000,
    what: 'every proposer that was asked, and is up, answers which value is chosen',
  },
  needs: [
    {
      mark: 'a partition cut a proposer off',
      when: ({ acts }) => acts.some((act) => act.kind === 'dropped' && act.why === 'cut'),
    },
  ],
});

export const partF: readonly LabTest[] = [
  twoProposers,
  threeProposers,
  theSilentIsSuspected,
  boundedDelays,
  oneIsTrusted,
  whateverFails,
];
