// A scene of B42: the replica that accepts the same command again is the leader itself.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand } from '../by-hand.ts';
import { logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

const ADVICE =
  'In this scene r1 alone accepts a, and r2 alone accepts b in a higher ballot. Then r1 leads again, and chooses a with r3. A leader that counts its own vote has to cast it in the new ballot and save it, also for the same command. With the old ballot, a loses against b.';

export function leadWithAnOldVote(subject: Subject<ReplicatedLog>): void {
  const spec = { clients: 2, invariants: lawsWith(ADVICE), isByHand: true };
  for (const restarts of [false, true]) {
    const hand = new ByHand(logCluster(subject, spec));
    lead(hand, 'r1', 'r2', 'r3');
    propose(hand, 'c1', 'r1', 'a');
    lead(hand, 'r2', 'r3');
    propose(hand, 'c2', 'r2', 'b');
    // r1 hears of a higher ballot, and not of b.
    hand.deliverFirst('r2', 'r1', 1);
    hand.lose('r1', 'r3');
    hand.wake('r1', 3 * ALONE_MS);
    hand.lose('r1', 'r2');
    hand.roundTrip('r1', 'r3');
    hand.roundTrip('r1', 'r3');
    // r2 hears of a higher ballot, and not of a.
    hand.lose('r1', 'r2');
    hand.roundTrip('r2', 'r1');
    if (restarts) hand.restart('r1');
    lead(hand, 'r2', 'r1');
    // r1 answers the request to accept and the heartbeats. r2 gets the latest answer first.
    hand.deliverFirst('r2', 'r1', Infinity);
    hand.deliverInReverse('r1', 'r2');
  }
}
