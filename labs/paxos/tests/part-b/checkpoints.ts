// Part B: a replica deletes its first slot and restarts. A checkpoint that replaces its journal must lose nothing else.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { logCluster } from '../log-cluster.ts';
import { lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

const OPEN_VOTE =
  'First make B18 and B84 pass. In this scene r2 votes for b, hears that it may delete the slot before it, and restarts. Then r3 leads without r1. If a checkpoint replaces your journal, it needs each vote for a later slot, also one that r2 does not know to be chosen.';

const PROMISE =
  'First make B41 pass. In this scene r2 promises a ballot of r3, gets its heartbeat, may delete its first slot, and restarts. Then a request of the old leader r1 arrives. If a checkpoint replaces your journal, it needs the promise, and onStart has to read it.';

/** All replicas apply a. The replies of r3 are still under way, so nobody may delete that slot yet. */
function applyEverywhere(subject: Subject<ReplicatedLog>, advice: string): ByHand {
  const spec = { clients: 3, invariants: lawsWith(advice), isByHand: true };
  const hand = new ByHand(logCluster(subject, spec));
  hand.wakeUntilSent('r1');
  hand.roundTrip('r1', 'r2', 'r3');
  propose(hand, 'c1', 'r1', 'a');
  for (const waitMs of [0, HEARTBEAT_MS, HEARTBEAT_MS]) {
    hand.wake('r1', waitMs);
    hand.roundTrip('r1', 'r2');
    hand.deliverFirst('r1', 'r3', Infinity);
  }
  return hand;
}

function allowTheDeletion(hand: ByHand, follower: 'r2' | 'r3'): void {
  hand.deliverFirst('r3', 'r1', Infinity);
  hand.wake('r1', 2 * HEARTBEAT_MS);
  hand.deliverFirst('r1', follower, Infinity);
}

/** Before r1 has counted the vote, it repeats its request. Afterwards, its heartbeat may say that b is chosen. */
function deleteAfterAVote(subject: Subject<ReplicatedLog>, isCounted: boolean): void {
  const hand = applyEverywhere(subject, OPEN_VOTE);
  propose(hand, 'c2', 'r1', 'b');
  hand.deliverFirst('r1', 'r2', Infinity);
  if (isCounted) {
    hand.deliverFirst('r2', 'r1', Infinity);
    hand.lose('r1', 'r2');
  }
  allowTheDeletion(hand, 'r2');
  hand.deliverFirst('r2', 'r1', Infinity);
  hand.restart('r2');
  lead(hand, 'r3', 'r2');
  propose(hand, 'c3', 'r3', 'c');
  hand.roundTrip('r3', 'r2');
}

/** r3 has heard from r1 that the slot may go, and can pass that on when it leads. */
function deleteAfterAPromise(subject: Subject<ReplicatedLog>): void {
  const hand = applyEverywhere(subject, PROMISE);
  allowTheDeletion(hand, 'r3');
  propose(hand, 'c2', 'r1', 'b');
  lead(hand, 'r3', 'r2');
  hand.wake('r3', HEARTBEAT_MS);
  hand.roundTrip('r3', 'r2');
  hand.restart('r2');
  hand.roundTrip('r1', 'r2');
  propose(hand, 'c3', 'r3', 'c');
  hand.roundTrip('r3', 'r2');
}

export const checkpoints: LabTest = labTest<ReplicatedLog>({
  id: 'B102',
  title: 'a replica that restarts right after a deletion has its promise and its open vote',
  reading: { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' },
  guide: 'First make B1 pass.',
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    deleteAfterAVote(subject, false);
    deleteAfterAVote(subject, true);
    deleteAfterAPromise(subject);
  },
});
