// Part E: an owner revokes its own slot, finds a no-op there, and has to repeat its request.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import { ByHand } from '../by-hand.ts';
import { append } from '../log-cluster.ts';
import { ALONE_MS } from '../steering.ts';
import { clusterByHand } from './turns-by-hand.ts';
import { twoTrips } from './two-trips.ts';

const VOTERS: readonly NodeId[] = ['r3', 'r4'];

export function repeatedNoOp(subject: Subject<ReplicatedLog>): void {
  const cluster = clusterByHand(
    subject,
    5,
    'In this scene the owner r1 finds a no-op in the slot of its command, and has to repeat its request to accept. A ballot has one value: repeat the no-op, and not the command that waits for that slot.',
  );
  const hand = new ByHand(cluster);
  hand.ask('r1', append('x', 'a'));
  hand.ask('r2', append('x', 'b'));
  twoTrips(hand, 'r2', ...VOTERS, 'r5');
  // Only r2 knows that a no-op is chosen.
  hand.wake('r2');
  twoTrips(hand, 'r2', ...VOTERS);
  // r1 stops at a ballot that it saves, so that no time-out comes before the repetition.
  hand.wake('r1', 2 * ALONE_MS);
  for (const voter of VOTERS) hand.lose('r1', voter);
  const before = cluster.acts.length;
  hand.wake('r1', LEADER_TIMEOUT_MAX_MS, () =>
    cluster.acts.slice(before).some(({ kind }) => kind === 'wrote'),
  );
  hand.roundTrip('r1', ...VOTERS);
  for (const voter of VOTERS) hand.lose('r1', voter);
  hand.wake('r1', HEARTBEAT_MS);
  for (const voter of VOTERS) hand.deliverFirst('r1', voter, Infinity);
  hand.wake('r5', 4 * ALONE_MS);
  twoTrips(hand, 'r5', ...VOTERS);
}
