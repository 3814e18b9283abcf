// Part B: a replica first hears of a ballot by a heartbeat, votes in it, and restarts.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import { ByHand } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';

const ADVICE =
  'r5 missed phase 1 of r2, got its heartbeat, voted for its command, and restarted. Then it got a request of the lower ballot of r1. If a heartbeat raises your promise, save that promise too: the vote that follows finds it high enough, and does not save it.';

export function voteAfterAHeartbeat(subject: Subject<ReplicatedLog>): void {
  const spec = { replicas: 5, clients: 2, invariants: lawsWith(ADVICE), isByHand: true };
  const hand = new ByHand(logCluster(subject, spec));
  hand.wakeUntilSent('r1');
  hand.roundTrip('r1', 'r4', 'r5');
  hand.askThrough('c1', 'r1', append('x', 'a'));
  hand.wake('r1', ROUND_TRIP_MS);
  hand.wake('r2', ALONE_MS);
  hand.lose('r2', 'r5');
  hand.roundTrip('r2', 'r3', 'r4');
  hand.wake('r2', HEARTBEAT_MS);
  hand.askThrough('c2', 'r2', append('x', 'b'));
  hand.wake('r2', ROUND_TRIP_MS);
  hand.roundTrip('r2', 'r3', 'r5');
  hand.restart('r5');
  hand.roundTrip('r1', 'r5');
  // Only r5 can tell the next leader of the chosen command.
  hand.wake('r4');
  hand.roundTrip('r4', 'r1', 'r5');
  hand.roundTrip('r4', 'r1', 'r5');
}
