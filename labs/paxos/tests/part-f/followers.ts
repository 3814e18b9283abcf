// Part F: what the proposers do that wait for a value and do not lead.

import {
  type Cluster,
  explainedTest,
  type Invariant,
  labTest,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { DelayedSynod } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { wrongLearn } from '../causes/detector-missteps.ts';
import { synodLaws } from '../synod-laws.ts';
import { ballotsAfter } from './new-ballots.ts';

type Delayed = Cluster<DelayedSynod>;

const work = 'chandra-toueg-1996';
const completeness = { work, section: 'Failure detector properties: completeness' };
const BOTH_ORDERS = [
  ['p1', 'p2'],
  ['p2', 'p1'],
] as const;
const WITHIN_MS = 10_000;

/** Each proposer is asked for a value of its own. */
function allAsked(
  subject: Subject<DelayedSynod>,
  proposers: readonly NodeId[],
  acceptors: readonly NodeId[] = ['a1'],
): Delayed {
  const roles = [
    ...acceptors.map((acceptor) => [acceptor, 'acceptor']),
    ...proposers.map((proposer) => [proposer, 'patient-proposer']),
  ];
  const cluster = subject.cluster({
    nodes: Object.fromEntries(roles),
    // The rules look at the messages of part A, and ignore Alive.
    invariants: synodLaws as unknown as readonly Invariant<DelayedSynod>[],
    network: { delayMs: 5 },
  });
  for (const proposer of proposers)
    cluster.request(proposer, { kind: 'propose', value: `value of ${proposer}` });
  return cluster;
}

const hasAnswered = (cluster: Delayed, proposer: NodeId): boolean =>
  cluster.operations.some(({ node, answered }) => node === proposer && answered);

const hearsTheValue = labTest<DelayedSynod>({
  id: 'F19',
  title: 'a proposer that reaches no acceptor hears the value from the leader',
  reading: { work: 'lamport-2001', section: '§2.3' },
  guide:
    'A proposer that learns the value sends Learn to the others. A proposer that gets Learn keeps the value and answers all its requests.',
  run: async (subject) => {
    for (const [leader, follower] of BOTH_ORDERS) {
      const cluster = allAsked(subject, ['p1', 'p2']);
      cluster.partition(['a1'], ['p1', 'p2']);
      await cluster.runFor(3 * HEARTBEAT_MS);
      cluster.heal();
      cluster.partition(['a1'], [follower]);
      await cluster.runFor(WITHIN_MS / 2);
      // In one of the two orders, the proposer that is cut off may lead. Then nobody can answer.
      if (!hasAnswered(cluster, leader)) continue;
      await cluster.runFor(WITHIN_MS / 2);
      const [told] = cluster.delivered(
        ({ node, message }) => node === follower && message.kind === 'Learn',
      );
      cluster.expect(
        hasAnswered(cluster, follower),
        `${leader} has answered which value is chosen. ${follower} reaches only ${leader}, and has not answered after ${WITHIN_MS} ms. It has got ${told === undefined ? 'no Learn' : `Learn at #${told.event}`}`,
        told ?? cluster.responses()[0],
        told === undefined
          ? 'A proposer that learns the value sends Learn to the other proposers.'
          : 'When Learn arrives, keep its value and answer all requests that wait.',
      );
    }
    // Only one of three acceptors accepts, so there is no value to tell.
    const undecided = allAsked(subject, ['p1', 'p2'], ['a1', 'a2', 'a3']);
    for (const to of ['a2', 'a3'])
      undecided.inject({ kind: 'rule', atMs: 0, message: 'Accept', to, verdict: 'drop' });
    await undecided.runFor(1000);
    undecided.heal();
    await undecided.runUntil(() => undecided.operations.every(({ answered }) => answered), {
      withinMs: 3 * WITHIN_MS,
      what: 'p1 and p2 answer which value is chosen, now that every message arrives',
    });
  },
});

/** Code that counts ticks may be late by one. */
const LONGEST_SILENCE_MS = 2 * HEARTBEAT_MS;

function expectHeartbeats(cluster: Delayed, proposer: NodeId): void {
  const alive = cluster.sent(({ node, message }) => node === proposer && message.kind === 'Alive');
  const timesMs = [0, ...alive.map(({ atMs }) => atMs), cluster.nowMs];
  const at = timesMs.findIndex((ms, index) => (timesMs[index + 1] ?? 0) - ms > LONGEST_SILENCE_MS);
  const [fromMs = 0, untilMs = 0] = timesMs.slice(at);
  cluster.expect(
    at === -1,
    `${proposer} waits for a value, and sent no Alive between ${Math.round(fromMs)} ms and ${Math.round(untilMs)} ms`,
    alive[at - 1] ?? cluster.operations.find(({ node }) => node === proposer),
    `Call sayAlive(this) every HEARTBEAT_MS (${HEARTBEAT_MS} ms) while you wait, whether you lead or not. Only the time-outs grow.`,
  );
}

const APART_MS = 1000;

/** One of three proposers has crashed. The other two suspect each other by mistake, and then hear each other again. */
async function expectLastingSuspicion(
  subject: Subject<DelayedSynod>,
  gone: NodeId,
  [one, other]: readonly [NodeId, NodeId],
): Promise<void> {
  const cluster = allAsked(subject, ['p1', 'p2', 'p3']);
  cluster.crash('a1');
  await cluster.runFor(3 * HEARTBEAT_MS);
  cluster.crash(gone);
  cluster.partition([one], [other]);
  await cluster.runFor(APART_MS);
  cluster.heal();
  await cluster.runFor(3 * HEARTBEAT_MS);
  cluster.restart('a1');
  await cluster.runUntil(() => hasAnswered(cluster, one) && hasAnswered(cluster, other), {
    withinMs: 3 * WITHIN_MS,
    what: `${one} and ${other} answer which value is chosen. ${gone} has crashed, and the two hear each other again after a cut`,
  });
}

const twoAreLeft = labTest<DelayedSynod>({
  id: 'F20',
  title: 'two proposers that keep saying Alive to each other suspect the third',
  reading: completeness,
  guide:
    'Keep a time-out and a suspicion for each proposer. An Alive begins the time-out anew, and ends the suspicion, only for its sender.',
  run: async (subject) => {
    const proposers = ['p1', 'p2', 'p3'];
    for (const gone of proposers) {
      const cluster = allAsked(subject, proposers);
      cluster.partition(['a1'], proposers);
      await cluster.runFor(1000);
      for (const proposer of proposers) expectHeartbeats(cluster, proposer);
      cluster.crash(gone);
      await cluster.runFor(1000);
      cluster.heal();
      const left = proposers.filter((proposer) => proposer !== gone);
      await cluster.runUntil(() => left.every((proposer) => hasAnswered(cluster, proposer)), {
        withinMs: 3 * WITHIN_MS,
        what: `${left.join(' and ')} answer which value is chosen, though ${gone} has crashed`,
      });
    }
    await expectLastingSuspicion(subject, 'p1', ['p2', 'p3']);
    await expectLastingSuspicion(subject, 'p3', ['p1', 'p2']);
  },
});

/** Until then, the leader has begun higher ballots than the other proposer. */
const HELD_MS = 8000;

const lateRefusal = labTest<DelayedSynod>({
  id: 'F21',
  title: 'a refusal does not make a proposer lead again',
  reading: { work, section: 'Failure detector properties: accuracy' },
  guide:
    'First make F10 pass. In this scene the last ballot of a former leader is refused seconds later. Ask whether you lead in every place that begins a ballot, also in the code of part A that handles Refused.',
  run: async (subject) => {
    for (const [one, other] of BOTH_ORDERS) {
      const cluster = allAsked(subject, ['p1', 'p2']);
      cluster.inject({ kind: 'rule', atMs: 0, message: 'Accept', verdict: 'drop' });
      cluster.inject({ kind: 'hold', atMs: 0, links: [[other, 'a1']], forMs: HELD_MS });
      cluster.inject({ kind: 'cut', atMs: 0, links: [[one, other]], forMs: APART_MS });
      await cluster.runFor(2 * APART_MS);
      const from = cluster.eventCount;
      await cluster.runFor(HELD_MS);
      const later = ballotsAfter(cluster, from);
      const second = later.find(({ node }) => node !== later[0]?.node);
      cluster.expect(
        second === undefined,
        'p1 and p2 have heard each other for over a second, and both still begin ballots',
        second,
      );
      cluster.expect(
        ballotsAfter(cluster, 0).length > 0,
        'p1 and p2 were asked for a value, and neither has sent Prepare',
        cluster.operations[0],
        'First make F3 pass.',
      );
    }
  },
});

export const followers: readonly LabTest[] = [
  explainedTest(hearsTheValue, wrongLearn),
  twoAreLeft,
  lateRefusal,
];
