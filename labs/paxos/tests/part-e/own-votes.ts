// Part E: a replica is one of its own acceptors, and its own vote counts like any other.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append } from '../log-cluster.ts';
import { ALONE_MS } from '../steering.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';
import { clusterByHand, replicasByHand, turnsByHand } from './turns-by-hand.ts';

const OWN_VOTE =
  'Your promise binds your own requests too. Count your own vote only if you would accept the same request from another replica.';

/** Heartbeats with a counter all differ, and there may be hundreds. */
const MOST_MESSAGES = 30;

/** r1 has not seen the command of r2, so it has skipped nothing. */
function ownerInARevokedSlot(subject: Subject<ReplicatedLog>, hasVoted: boolean): void {
  const hand = replicasByHand(
    subject,
    3,
    `In this scene r1 ${hasVoted ? 'votes for a no-op of' : 'promises a ballot to'} r2 in its unused slot 1, and then gets a command. r3 still accepts ballot 0, but r1 itself may not. ${OWN_VOTE}`,
  );
  hand.ask('r2', append('x', 'b'));
  hand.roundTrip('r2', 'r3');
  hand.roundTrip('r2', 'r3');
  hand.lose('r2', 'r1');
  hand.wake('r2');
  hand.roundTrip('r2', 'r1');
  if (hasVoted) hand.roundTrip('r2', 'r1');
  hand.ask('r1', append('x', 'a'));
  hand.roundTrip('r1', 'r3');
  hand.roundTrip('r2', 'r3');
}

/**
 * Any other message of r2, such as a heartbeat, may tell r1 of slot 2, and then r1 skips slot 1. So r1 gets a single message, and
 * each one is tried. Returns false if r2 has sent too few different ones.
 */
function ownerWithOneMessage(subject: Subject<ReplicatedLog>, index: number): boolean {
  const cluster = clusterByHand(
    subject,
    3,
    `In this scene r1 gets only one message of r2, which revokes the unused slot 1. Then r1 gets a command. r3 still accepts ballot 0, but r1 itself may not. ${OWN_VOTE}`,
  );
  const hand = new ByHand(cluster);
  hand.ask('r2', append('x', 'b'));
  hand.roundTrip('r2', 'r3');
  hand.roundTrip('r2', 'r3');
  hand.wake('r2');
  const waiting = cluster
    .pending()
    .filter(({ kind, from, node }) => kind === 'message' && from === 'r2' && node === 'r1');
  const message = [...new Map(waiting.map((one) => [JSON.stringify(one.body), one])).values()][
    index
  ];
  if (message === undefined) return false;
  cluster.take(message);
  hand.lose('r2', 'r1');
  hand.roundTrip('r1', 'r2');
  hand.ask('r1', append('x', 'a'));
  hand.roundTrip('r1', 'r3');
  hand.roundTrip('r2', 'r3');
  return true;
}

function overtakenRevoker(subject: Subject<ReplicatedLog>): void {
  const hand = turnsByHand(
    subject,
    `In this scene r2 promises a higher ballot to r1, and then gets the last promise for its own lower ballot. ${OWN_VOTE}`,
  );
  hand.wake('r2');
  hand.deliverFirst('r2', 'r3', Infinity);
  hand.wake('r1', 2 * ALONE_MS);
  hand.roundTrip('r1', 'r2');
  hand.deliverFirst('r3', 'r2', Infinity);
  hand.roundTrip('r2', 'r3');
  hand.roundTrip('r1', 'r3');
}

export const ownVotes: LabTest = labTest<ReplicatedLog>({
  id: 'E51',
  title: 'a replica that has promised a higher ballot does not count its own vote',
  reading: COORDINATED,
  guide:
    'The test holds messages and timers back, so that two ballots for slot 1 are open at once.',
  run: async (subject) => {
    await expectAnAnswer(turnCluster(subject));
    for (const hasVoted of [true, false]) ownerInARevokedSlot(subject, hasVoted);
    overtakenRevoker(subject);
    let index = 0;
    while (index < MOST_MESSAGES && ownerWithOneMessage(subject, index)) index += 1;
  },
});
