// Scenes of B71: a higher ballot overtakes a leader that has a command under way.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

function begin(subject: Subject<ReplicatedLog>, advice: string): ByHand {
  const spec = { clients: 2, invariants: lawsWith(advice), isByHand: true };
  const hand = new ByHand(logCluster(subject, spec));
  lead(hand, 'r1', 'r2', 'r3');
  return hand;
}

/** A leader that collects commands has not proposed this one when it is replaced. */
export function collectedCommand(subject: Subject<ReplicatedLog>): void {
  const hand = begin(
    subject,
    'In this scene r1 gets a while it leads. Before its next timer fires, it votes for b in a higher ballot. A replaced leader drops the commands that it has collected, and casts no vote below its promise. Check that you still lead when the timer fires.',
  );
  hand.askThrough('c1', 'r1', append('x', 'a'));
  lead(hand, 'r2', 'r3');
  propose(hand, 'c2', 'r2', 'b');
  hand.roundTrip('r2', 'r1');
  hand.wake('r1');
  hand.roundTrip('r1', 'r3');
}

export function requestBetweenVoteAndPromise(subject: Subject<ReplicatedLog>): void {
  const hand = begin(
    subject,
    'In this scene r1 accepts a, and promises a ballot of r3. Then r2 asks it to accept b, in a ballot between these two. A promise holds for all slots, also for those that have a vote. Compare each request with the promise, not with the ballot of that vote.',
  );
  propose(hand, 'c1', 'r1', 'a');
  hand.lose('r1', 'r3');
  lead(hand, 'r2', 'r3');
  propose(hand, 'c2', 'r2', 'b');
  hand.wake('r3', ALONE_MS);
  hand.roundTrip('r3', 'r1');
  // The refusal of its prepare or of a heartbeat would stop r2 before the answer to its request.
  hand.lose('r1', 'r2');
  hand.deliverFirst('r2', 'r1', Infinity);
  hand.deliverInReverse('r1', 'r2');
  hand.roundTrip('r3', 'r1');
}

export function requestAfterAPromise(subject: Subject<ReplicatedLog>): void {
  const hand = begin(
    subject,
    'In this scene r1 leads, and promises a higher ballot of r2. Then it gets a command, and r3 has not heard of that ballot. A leader stops when it promises a higher ballot. It must not wait for a refusal or a heartbeat, because its own vote would break its promise.',
  );
  lead(hand, 'r2', 'r1');
  propose(hand, 'c1', 'r1', 'a');
  hand.roundTrip('r1', 'r3');
  propose(hand, 'c2', 'r2', 'b');
  hand.roundTrip('r2', 'r1');
}
