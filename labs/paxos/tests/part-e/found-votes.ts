// Part E: only the owner knows that its command is chosen, and a revocation has to find that command.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append } from '../log-cluster.ts';
import { ALONE_MS } from '../steering.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';
import { repeatedNoOp } from './repeated-no-op.ts';
import { clusterByHand, replicasByHand } from './turns-by-hand.ts';
import { twoTrips } from './two-trips.ts';

const [A, B] = [append('x', 'a'), append('x', 'b')];

function promisesOfTwoBallots(subject: Subject<ReplicatedLog>): void {
  const hand = replicasByHand(
    subject,
    5,
    'In this scene r3 promises a ballot of r2, and then votes for the command of r1. r4 promises a later ballot of r2. Forget the promises that you have when you begin a new ballot.',
  );
  hand.ask('r1', A);
  hand.ask('r2', B);
  twoTrips(hand, 'r2', 'r3', 'r4');
  hand.wake('r2');
  hand.roundTrip('r2', 'r3');
  hand.wake('r1', ALONE_MS);
  twoTrips(hand, 'r1', 'r3', 'r5');
  hand.wake('r2', 3 * ALONE_MS);
  hand.roundTrip('r2', 'r4');
  hand.roundTrip('r2', 'r4', 'r5');
}

function repeatedRequest(subject: Subject<ReplicatedLog>): void {
  const cluster = clusterByHand(
    subject,
    5,
    'In this scene r2 finds the command of r1, and has to repeat its request to accept. A ballot has one value: repeat the value that you have proposed, and not a no-op.',
  );
  const hand = new ByHand(cluster);
  hand.ask('r1', A);
  hand.roundTrip('r1', 'r3', 'r4');
  hand.ask('r2', B);
  twoTrips(hand, 'r2', 'r3', 'r4', 'r5');
  // r2 stops at the first ballot that it saves, so that no time-out comes before the repetition.
  const before = cluster.acts.length;
  hand.wake('r2', LEADER_TIMEOUT_MAX_MS, () =>
    cluster.acts.slice(before).some(({ kind }) => kind === 'wrote'),
  );
  hand.roundTrip('r2', 'r3', 'r4');
  for (const voter of ['r3', 'r4']) hand.lose('r2', voter);
  hand.wake('r2', HEARTBEAT_MS);
  for (const voter of ['r3', 'r4']) hand.deliverFirst('r2', voter, Infinity);
  hand.wake('r5', ALONE_MS);
  twoTrips(hand, 'r5', 'r3', 'r4');
}

/** r1 may send the chosen value beside its promise. Each of its last messages gets a run in which it alone arrives. */
const MOST_MESSAGES = 3;

function promiseForAnAppliedSlot(subject: Subject<ReplicatedLog>, fromLast: number): void {
  const cluster = clusterByHand(
    subject,
    3,
    'In this scene r1 has applied slot 1 when r2 asks it for a promise. Keep your vote after you have applied its slot. The promise names that vote, or you send the chosen value instead.',
  );
  const hand = new ByHand(cluster);
  hand.ask('r1', A);
  hand.roundTrip('r1', 'r3');
  hand.ask('r2', B);
  twoTrips(hand, 'r2', 'r3');
  hand.wake('r2');
  hand.lose('r2', 'r3');
  hand.deliverFirst('r2', 'r1', Infinity);
  const answer = cluster
    .pending()
    .filter(({ from, node }) => from === 'r1' && node === 'r2')
    .at(-fromLast);
  if (answer !== undefined) cluster.take(answer);
  hand.roundTrip('r2', 'r3');
}

export const foundVotes: LabTest = labTest<ReplicatedLog>({
  id: 'E53',
  title: 'a revocation keeps a chosen value in a later ballot, and in a repeated request',
  reading: COORDINATED,
  guide: 'First make E1 pass.',
  run: async (subject) => {
    await expectAnAnswer(turnCluster(subject));
    promisesOfTwoBallots(subject);
    repeatedRequest(subject);
    repeatedNoOp(subject);
    for (let fromLast = 1; fromLast <= MOST_MESSAGES; fromLast++)
      promiseForAnAppliedSlot(subject, fromLast);
  },
});
