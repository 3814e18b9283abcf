// A scene of D34: a replica is no member any more, and a candidate that is behind still counts it.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import { append } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { MembersByHand } from './members-by-hand.ts';
import { nodesWith } from './nodes.ts';

const ADVICE =
  'In this scene r2 votes for a and for a change that removes it, and applies both. r3 has missed all that, so it still counts the promise of r2. A former member keeps its votes like any replica, until all have applied their slots, and names them in its promises.';

/** r2 may send the chosen slots beside its promise. Each of its last messages gets a run in which it alone arrives. */
const MOST_MESSAGES = 3;

export function promiseOfAFormerMember(subject: Subject<ReplicatedLog>): void {
  const spec = { nodes: nodesWith({ clients: 3 }), invariants: lawsWith(ADVICE), isByHand: true };
  for (let fromLast = 1; fromLast <= MOST_MESSAGES; fromLast++) {
    const cluster = subject.cluster(spec);
    const hand = new MembersByHand(cluster);
    hand.wakeUntilSent('r1');
    hand.roundTrip('r1', 'r2');
    for (const [client, command] of [
      ['c1', append('x', 'a')],
      ['c2', { kind: 'members', replicas: ['r1'] }],
    ] as const) {
      hand.askOnce(client, 'r1', command);
      hand.wake('r1', ROUND_TRIP_MS);
      hand.roundTrip('r1', 'r2');
    }
    hand.wake('r1', HEARTBEAT_MS);
    hand.deliverFirst('r1', 'r2', Infinity);
    hand.wake('r3', 2 * ALONE_MS);
    hand.lose('r3', 'r2');
    hand.wakeUntilSent('r3');
    hand.deliverFirst('r3', 'r2', Infinity);
    const answer = cluster
      .pending()
      .filter(({ from, node }) => from === 'r2' && node === 'r3')
      .at(-fromLast);
    if (answer === undefined) return;
    cluster.take(answer);
    hand.lose('r2', 'r3');
    hand.askOnce('c3', 'r3', append('x', 'b'));
    hand.wake('r3', ROUND_TRIP_MS);
    // Again, the news of the chosen value may travel beside the vote.
    hand.deliverFirst('r3', 'r2', Infinity);
    hand.deliverInReverse('r2', 'r3');
  }
}
