// A scene of D34: a replica votes as a member, and then learns of an older change that had removed it.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { append } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { MembersByHand } from './members-by-hand.ts';
import { nodesWith } from './nodes.ts';

const ADVICE =
  'In this scene one change removes r2, and the next one brings it back. r2 misses both, votes for a later slot, and then applies them. A change ends no vote, also at a replica that it removes.';

export function voteOfAReturningMember(subject: Subject<ReplicatedLog>): void {
  const spec = { nodes: nodesWith({ clients: 4 }), invariants: lawsWith(ADVICE), isByHand: true };
  const cluster = subject.cluster(spec);
  const hand = new MembersByHand(cluster);
  hand.wakeUntilSent('r1');
  hand.roundTrip('r1', 'r3', 'r5');
  for (const [client, replicas] of [
    ['c1', ['r1', 'r3']],
    ['c2', ['r1', 'r2', 'r5']],
  ] as const) {
    hand.askOnce(client, 'r1', { kind: 'members', replicas });
    hand.wake('r1', ROUND_TRIP_MS);
    hand.roundTrip('r1', 'r3', 'r5');
    // A leader may begin a new ballot after a change.
    hand.wake('r1');
    hand.roundTrip('r1', 'r3', 'r5');
  }
  const news = cluster.pending().filter(({ from, node }) => from === 'r1' && node === 'r2');
  // r1 and r2 choose a, and only r1 knows that.
  hand.lose('r1', 'r2');
  hand.askOnce('c3', 'r1', append('x', 'a'));
  hand.wake('r1', ROUND_TRIP_MS);
  hand.roundTrip('r1', 'r2');
  // The news of both changes has been under way to r2 all the time.
  for (const late of news) cluster.take(late);
  hand.wake('r5', 3 * ALONE_MS);
  hand.roundTrip('r5', 'r2');
  hand.askOnce('c4', 'r5', append('x', 'b'));
  hand.wake('r5', ROUND_TRIP_MS);
  hand.roundTrip('r5', 'r2');
}
