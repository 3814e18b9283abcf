// Part E: a vote for a revoker's no-op arrives when the revoker has proposed the no-op again, in a higher ballot.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import { append } from '../log-cluster.ts';
import { ALONE_MS } from '../steering.ts';
import { replicasByHand } from './turns-by-hand.ts';

export function voteForAnEarlierRevocation(subject: Subject<ReplicatedLog>): void {
  const hand = replicasByHand(
    subject,
    5,
    'r2 proposed a no-op in two ballots. r3 voted only in the first, and its answer came late. Count a vote only for the ballot that it names, also if the value is the same.',
  );
  hand.ask('r1', append('x', 'a'));
  hand.ask('r2', append('x', 'b'));
  hand.roundTrip('r2', 'r3', 'r4');
  hand.roundTrip('r2', 'r3', 'r4');
  // r2 and r3 vote for a no-op, and the answer of r3 stays under way.
  hand.wake('r2');
  hand.roundTrip('r2', 'r3', 'r4');
  hand.deliverFirst('r2', 'r3', Infinity);
  hand.lose('r2', 'r4');
  // r1 votes for a in a higher ballot.
  hand.wake('r1', 2 * LEADER_TIMEOUT_MAX_MS);
  hand.roundTrip('r1', 'r4', 'r5');
  // r2 and r4 vote for the no-op in a third ballot. Then the old answer arrives.
  hand.wake('r2', 2 * ALONE_MS);
  hand.roundTrip('r2', 'r3', 'r4');
  hand.roundTrip('r2', 'r4');
  hand.deliverFirst('r3', 'r2', Infinity);
  // The other three choose a. A refusal tells r1 how high it has to go.
  for (let ballot = 0; ballot < 2; ballot++) {
    hand.wake('r1');
    hand.roundTrip('r1', 'r3', 'r5');
    hand.roundTrip('r1', 'r3', 'r5');
  }
}
