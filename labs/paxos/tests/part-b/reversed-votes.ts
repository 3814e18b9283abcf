// A scene of B42: a replica votes for its slots in reverse order. A restart can change their order, too, but only by chance.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { ByHand } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';

const ADVICE =
  'In this scene r3 votes for its slots in reverse order, and nobody restarts. A new leader proposes every slot up to the highest one that a promise names, its own too, and puts new commands behind it. The slot that was filled last need not be the highest.';

/** The votes of r3 reach the next leader in its own promise, or in another one. */
const NEXT_BALLOTS = [
  ['r3', 'r2'],
  ['r2', 'r3'],
] as const;

export function leadAfterReversedVotes(subject: Subject<ReplicatedLog>): void {
  const spec = { clients: 3, invariants: lawsWith(ADVICE), isByHand: true };
  for (const [leader, voter] of NEXT_BALLOTS) {
    const hand = new ByHand(logCluster(subject, spec));
    const propose = (client: string, replica: string, value: string): void => {
      hand.askThrough(client, replica, append('x', value));
      // A leader may collect commands before it sends them.
      hand.wake(replica, ROUND_TRIP_MS);
    };
    // r1 and r3 choose a and b, and only r1 knows that.
    hand.wakeUntilSent('r1');
    hand.roundTrip('r1', 'r3');
    propose('c1', 'r1', 'a');
    propose('c2', 'r1', 'b');
    hand.deliverInReverse('r1', 'r3');
    hand.deliverFirst('r3', 'r1', Infinity);
    hand.wake(leader, ALONE_MS);
    hand.roundTrip(leader, voter);
    propose('c3', leader, 'c');
    hand.roundTrip(leader, voter);
  }
}
