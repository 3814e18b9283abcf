// A step of B71 and B99: r3 gets a command chosen behind the back of the leader r1.

import type { ByHand } from '../by-hand.ts';
import type { LogCluster } from '../log-cluster.ts';
import { lead, propose } from './hand-steps.ts';

/** Each kind of message is among the last few that the new leader sends. */
export const MOST_MESSAGES = 6;

/**
 * r3 gets b chosen without r1 and r2. Then one of its messages reaches r1, counted from the last.
 *
 * @returns whether r3 has sent that many
 */
export function outvote(cluster: LogCluster, hand: ByHand, fromLast: number): boolean {
  lead(hand, 'r3', 'r4', 'r5');
  propose(hand, 'c2', 'r3', 'b');
  hand.roundTrip('r3', 'r4', 'r5');
  // r3 may send the chosen value only to a replica that shows that it is behind.
  hand.deliverFirst('r1', 'r3', 2);
  const news = cluster
    .pending()
    .filter(({ from, node }) => from === 'r3' && node === 'r1')
    .at(-fromLast);
  if (news !== undefined) cluster.take(news);
  return news !== undefined;
}
