// Part B: a replica also promises without a request from another one: when it begins a ballot, and when it votes.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { proposeA } from '../several-parts/interrupted-saves.ts';
import { lawsWith } from '../steering.ts';
import { promiseInAnotherRole } from './former-roles.ts';
import { lead, propose } from './hand-steps.ts';

const B = append('x', 'b');

/** r1 leads, and its requests to accept a are under way. */
function withAnOldLeader(
  subject: Subject<ReplicatedLog>,
  replicas: number,
  advice: string,
): ByHand {
  const invariants = lawsWith(`First make B41 pass. ${advice}`);
  const hand = new ByHand(
    logCluster(subject, { replicas, clients: 2, invariants, isByHand: true }),
  );
  proposeA(hand);
  return hand;
}

/** The candidate hears only these voters, for as many round trips as both phases need. */
function takeOver(hand: ByHand, candidate: NodeId, ...voters: readonly NodeId[]): void {
  for (const voter of voters) hand.lose(voter, candidate);
  hand.wakeUntilSent(candidate);
  for (let trip = 0; trip < 3; trip++) hand.roundTrip(candidate, ...voters);
}

function ownPromise(subject: Subject<ReplicatedLog>): void {
  const hand = withAnOldLeader(
    subject,
    3,
    'In this scene r2 leads and restarts. Then a request of the old leader r1 arrives, and r2 has to refuse it. A candidate counts its own promise, so it has to save that promise like any other.',
  );
  hand.wakeUntilSent('r2');
  hand.roundTrip('r2', 'r3');
  hand.askThrough('c2', 'r2', B);
  // b is chosen, and no replica knows.
  hand.deliverFirst('r2', 'r3', Infinity);
  hand.lose('r3', 'r2');
  hand.lose('r2', 'r1');
  hand.restart('r2');
  hand.roundTrip('r1', 'r2');
  takeOver(hand, 'r3', 'r2');
}

function promiseOfALaterTry(subject: Subject<ReplicatedLog>): void {
  const invariants = lawsWith(
    'In this scene the first ballot of r2 fails, and r3 leads. Then r2 leads with a later ballot, and restarts. A request of r3 arrives, and r2 has to refuse it. A candidate saves its own promise for each ballot that it begins, not only for the first.',
  );
  const hand = new ByHand(logCluster(subject, { clients: 2, invariants, isByHand: true }));
  hand.wakeUntilSent('r2');
  hand.deliverFirst('r2', 'r3', Infinity);
  hand.wakeUntilSent('r3');
  hand.lose('r3', 'r2');
  hand.roundTrip('r3', 'r1');
  propose(hand, 'c1', 'r3', 'a');
  lead(hand, 'r2', 'r1');
  propose(hand, 'c2', 'r2', 'b');
  // b is chosen, and no replica knows.
  hand.deliverFirst('r2', 'r1', Infinity);
  hand.restart('r2');
  hand.roundTrip('r3', 'r2');
  hand.lose('r1', 'r2');
  takeOver(hand, 'r1', 'r2');
}

function promiseOfAVote(subject: Subject<ReplicatedLog>): void {
  const hand = withAnOldLeader(
    subject,
    5,
    'In this scene r5 votes in a ballot of r2 that it has never promised, and restarts. Then a request of the old leader r1 arrives, and r5 has to refuse it. So save your promise also when a vote raises it.',
  );
  hand.wakeUntilSent('r2');
  hand.lose('r2', 'r5');
  hand.roundTrip('r2', 'r4', 'r3');
  hand.lose('r2', 'r5');
  hand.askThrough('c2', 'r2', B);
  hand.roundTrip('r2', 'r3', 'r5');
  hand.restart('r5');
  hand.roundTrip('r1', 'r5');
  takeOver(hand, 'r4', 'r1', 'r5');
}

export const impliedPromises: LabTest = labTest<ReplicatedLog>({
  id: 'B86',
  title: 'a replica that has led or voted in a ballot refuses lower ones after a restart',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide: 'First make B1 pass.',
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    ownPromise(subject);
    promiseOfALaterTry(subject);
    promiseOfAVote(subject);
    promiseInAnotherRole(subject);
  },
});
