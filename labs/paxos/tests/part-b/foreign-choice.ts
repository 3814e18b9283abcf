// Part B: an old leader hears what a higher ballot has chosen, and hears nothing else of that ballot.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import { ByHand } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';

const ADVICE =
  'In this scene only r2 votes for the command of r1. Then r3 gets another one chosen, and one of its messages reaches r1. A leader that says "chosen up to this slot" vouches for the votes of its own ballot. So when it learns that a slot has another value than it proposed, it has to stop leading, or to send the value. And a replica that is told the chosen value takes that one, not its own vote.';

/** Each kind of message is among the last few that the new leader sends. */
const MOST_MESSAGES = 6;

export function hearOfAForeignChoice(subject: Subject<ReplicatedLog>): void {
  const spec = { replicas: 5, clients: 2, invariants: lawsWith(ADVICE), isByHand: true };
  for (let fromLast = 1; fromLast <= MOST_MESSAGES; fromLast++) {
    const cluster = logCluster(subject, spec);
    const hand = new ByHand(cluster);
    hand.wakeUntilSent('r1');
    hand.roundTrip('r1', 'r2', 'r4');
    hand.askThrough('c1', 'r1', append('x', 'a'));
    hand.wake('r1', ROUND_TRIP_MS);
    hand.roundTrip('r1', 'r2');
    hand.wake('r3', ALONE_MS);
    hand.roundTrip('r3', 'r4', 'r5');
    hand.askThrough('c2', 'r3', append('x', 'b'));
    hand.wake('r3', ROUND_TRIP_MS);
    hand.roundTrip('r3', 'r4', 'r5');
    // r3 may send the chosen value only to a replica that shows that it is behind.
    hand.deliverFirst('r1', 'r3', 2);
    const news = cluster
      .pending()
      .filter(({ from, node }) => from === 'r3' && node === 'r1')
      .at(-fromLast);
    if (news === undefined) return;
    cluster.take(news);
    hand.wake('r1', 2 * HEARTBEAT_MS);
    hand.roundTrip('r1', 'r2');
  }
}
