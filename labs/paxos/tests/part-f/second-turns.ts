// Part F: both proposers have led while they were apart, and then they meet.

import {
  type Cluster,
  invariant,
  type Invariant,
  labTest,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { DelayedSynod } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import { synodLaws } from '../synod-laws.ts';

const role = 'patient-proposer';
const BOTH_ORDERS = [
  ['p1', 'p2'],
  ['p2', 'p1'],
] as const;
/** Leaves room for time-outs that have doubled since the start. */
const WITHIN_MS = 120_000;

/** These rules look at the messages of part A, and ignore Alive. */
const laws = synodLaws as unknown as readonly Invariant<DelayedSynod>[];

const KEEP_APART =
  'Learn carries the chosen value. The value of your own last ballot may be another one, so keep the two apart.';

const learnIsTrue = invariant<DelayedSynod>(
  'a proposer tells the others only a chosen value',
  (report) => {
    const accepted = new Set<string>();
    return (act) => {
      if (act.kind !== 'sent') return;
      const { node, message } = act;
      if (message.kind === 'Accepted') accepted.add(message.value);
      if (message.kind === 'Learn' && !accepted.has(message.value))
        report(`${node} sent Learn with '${message.value}', and no acceptor has accepted that`);
    };
  },
  { advice: KEEP_APART },
);

/** p1 proposes red and p2 blue. For a second they do not hear each other, and each `Accept` is lost. */
async function rivals(subject: Subject<DelayedSynod>): Promise<Cluster<DelayedSynod>> {
  const cluster = subject.cluster({
    nodes: { a1: 'acceptor', p1: role, p2: role, p3: role },
    invariants: [...laws, learnIsTrue],
    network: { delayMs: 5 },
  });
  cluster.crash('p3');
  for (const [from, to] of BOTH_ORDERS) cluster.cutOneWay(from, to);
  cluster.inject({ kind: 'rule', atMs: 0, message: 'Accept', verdict: 'drop' });
  cluster.request('p1', { kind: 'propose', value: 'red' });
  cluster.request('p2', { kind: 'propose', value: 'blue' });
  // The cut ends between two heartbeats.
  await cluster.runFor(1000 + HEARTBEAT_MS / 2);
  cluster.heal();
  return cluster;
}

async function expectAnswer(
  cluster: Cluster<DelayedSynod>,
  proposer: string,
  situation: string,
): Promise<void> {
  await cluster.runUntil(
    () => cluster.operations.some(({ node, answered }) => node === proposer && answered),
    { withinMs: WITHIN_MS, what: `${proposer} answers which value is chosen. ${situation}` },
  );
}

/** A promise that names another value reaches a proposer after it has sent Accept and heard its rival again. */
async function promiseAfterTheLead(
  subject: Subject<DelayedSynod>,
  first: string,
  second: string,
): Promise<void> {
  const advice =
    'A ballot keeps its value when its proposer gives up the lead. If you clear that value, ignore all later promises for the ballot.';
  const cluster = subject.cluster({
    nodes: { a1: 'acceptor', a2: 'acceptor', a3: 'acceptor', p1: role, p2: role },
    invariants: laws.map((law) => ({
      ...law,
      advice: `${advice} In general: ${law.advice ?? ''}`,
    })),
    network: { delayMs: 5 },
  });
  const propose = async (node: string, value: string): Promise<void> => {
    cluster.request(node, { kind: 'propose', value });
    await cluster.runUntil(
      () => cluster.sent((act) => act.node === node && act.message.kind === 'Accept').length > 0,
      { withinMs: WITHIN_MS, what: `${node} sends Accept: it hears no other proposer` },
    );
    await cluster.runFor(ROUND_TRIP_MS / 2);
  };
  for (const [from, to] of BOTH_ORDERS) cluster.cutOneWay(from, to);
  for (const to of ['a2', 'a3'])
    cluster.inject({ kind: 'rule', atMs: 0, message: 'Accept', to, verdict: 'drop' });
  cluster.inject({ kind: 'link', atMs: 0, from: 'a1', to: second, delayMs: 2 * HEARTBEAT_MS });
  await propose(first, 'red');
  for (const acceptor of cluster.nodesOf('acceptor')) cluster.cutOneWay(first, acceptor);
  await propose(second, 'blue');
  cluster.heal();
  for (const acceptor of cluster.nodesOf('acceptor')) cluster.cutOneWay(first, acceptor);
  await cluster.runFor(3 * HEARTBEAT_MS);
}

const leadsAgain = labTest<DelayedSynod>({
  id: 'F15',
  title: 'a proposer that has given up the lead takes it again',
  reading: { work: 'chandra-toueg-1996', section: 'Failure detector properties: completeness' },
  guide:
    'Set the timer for a proposer at each Alive, also at the one that ends a suspicion. Begin a ballot each time that you become the leader.',
  run: async (subject) => {
    for (const [gone, left] of BOTH_ORDERS) {
      // The leader is heard once, or until the last ballot of its rival has timed out.
      for (const heardForMs of [0, 5000]) {
        const cluster = await rivals(subject);
        cluster.crash('a1');
        await cluster.runFor(HEARTBEAT_MS + heardForMs);
        cluster.crash(gone);
        cluster.restart('a1');
        await expectAnswer(cluster, left, `${gone} was cut off, came back, and has crashed`);
      }
    }
    for (const [first, second] of BOTH_ORDERS) await promiseAfterTheLead(subject, first, second);
  },
});

const tellsTheChosen = labTest<DelayedSynod>({
  id: 'F16',
  title: 'a proposer whose own value has lost passes on the chosen one',
  reading: { work: 'lamport-2001', section: '§2.3' },
  guide: `First make F3 and F9 pass. ${KEEP_APART}`,
  run: async (subject) => {
    for (const [winner, loser] of BOTH_ORDERS) {
      const cluster = await rivals(subject);
      for (const to of ['a1', winner]) cluster.cutOneWay(loser, to);
      await expectAnswer(cluster, winner, `It reaches a1, and does not hear ${loser}`);
      cluster.heal();
      await expectAnswer(cluster, loser, `${winner} has answered`);
      cluster.crash(winner);
      await cluster.runFor(HEARTBEAT_MS);
      cluster.restart('p3');
      await cluster.runFor(1);
      cluster.request('p3', { kind: 'propose', value: 'green' });
      await expectAnswer(cluster, 'p3', `${loser} has answered, and ${winner} has crashed`);
    }
  },
});

export const secondTurns: readonly LabTest[] = [leadsAgain, tellsTheChosen];
