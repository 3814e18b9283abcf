// Parts B and E: two of eleven replicas begin ballots without hearing of each other. If their numbers are equal, both succeed.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { LEADER_TIMEOUT_MAX_MS, replicasOf, ROUND_TRIP_MS } from '../../given.ts';
import { ByHand } from '../by-hand.ts';
import { append, type LogCluster, logCluster } from '../log-cluster.ts';
import { clusterByHand } from '../part-e/turns-by-hand.ts';
import { lawsWith } from '../steering.ts';

const REPLICAS = 11;

/**
 * A rival of r1, and the number of ballots that r1 begins. With a step of five, the second of r1 is the first of r6. With a step
 * of ten, it is that of r11. Ballots from the digits of a name can make the first of r1 that of r10 or r11.
 */
const RIVALS = [
  ['r6', 2],
  ['r11', 2],
  ['r10', 1],
  ['r11', 1],
] as const;

function adviceFor(rival: NodeId): string {
  return `Compare the ballots of r1 and ${rival}. If they are equal, the other replicas follow both. If a ballot is round × step + place, the step must be at least the number of replicas. Do not build a ballot from the digits of a name: r11 ends like r1, and 1.10 is 1.1.`;
}

function votersIn(cluster: LogCluster, rival: NodeId): readonly NodeId[] {
  return replicasOf(cluster.nodes).filter((node) => node !== 'r1' && node !== rival);
}

export function rivalLeaders(subject: Subject<ReplicatedLog>): void {
  for (const [rival, ballots] of RIVALS) {
    const invariants = lawsWith(adviceFor(rival));
    const cluster = logCluster(subject, {
      replicas: REPLICAS,
      clients: 2,
      invariants,
      isByHand: true,
    });
    const hand = new ByHand(cluster);
    const voters = votersIn(cluster, rival);
    for (let count = 0; count < ballots; count++) {
      hand.restart('r1');
      hand.wakeUntilSent('r1');
    }
    hand.wakeUntilSent(rival);
    const leaders = [
      ['r1', 'c1'],
      [rival, 'c2'],
    ] as const;
    for (const [leader] of leaders) hand.roundTrip(leader, ...voters);
    for (const [leader, client] of leaders) {
      hand.askThrough(client, leader, append('x', client));
      // A leader may collect commands before it sends them.
      hand.wake(leader, ROUND_TRIP_MS);
      hand.roundTrip(leader, ...voters);
    }
  }
}

/** Only r1 has voted for its command. So its own ballot finds that command, and the ballot of its rival does not. */
export function rivalRevokers(subject: Subject<ReplicatedLog>): void {
  for (const [rival, ballots] of RIVALS) {
    const cluster = clusterByHand(subject, REPLICAS, adviceFor(rival));
    const hand = new ByHand(cluster);
    const voters = votersIn(cluster, rival);
    // A revoker sends heartbeats too, so only its disk shows a new ballot.
    const beginABallot = (replica: NodeId): void => {
      const before = cluster.acts.length;
      hand.wake(replica, LEADER_TIMEOUT_MAX_MS, () =>
        cluster.acts.slice(before).some(({ kind }) => kind === 'wrote'),
      );
    };
    hand.ask('r1', append('x', 'a'));
    hand.ask(rival, append('x', 'b'));
    hand.roundTrip(rival, ...voters);
    for (let count = 0; count < ballots; count++) beginABallot('r1');
    beginABallot(rival);
    hand.roundTrip(rival, ...voters);
    hand.roundTrip('r1', ...voters);
    hand.roundTrip('r1', ...voters);
    hand.roundTrip(rival, ...voters);
  }
}
