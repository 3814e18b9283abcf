// Part B: an old leader hears what a higher ballot has chosen, and hears nothing else of that ballot.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ByHand } from '../by-hand.ts';
import { logCluster } from '../log-cluster.ts';
import { lawsWith } from '../steering.ts';
import { propose } from './hand-steps.ts';
import { MOST_MESSAGES, outvote } from './outvote.ts';

const ADVICE =
  'In this scene only r2 votes for the command of r1. Then r3 gets another one chosen, and one of its messages reaches r1. A leader that says "chosen up to this slot" vouches for the votes of its own ballot. So when it learns that a slot has another value than it proposed, it has to stop leading, or to send the value. And a replica that is told the chosen value takes that one, not its own vote.';

export function hearOfAForeignChoice(subject: Subject<ReplicatedLog>): void {
  const spec = { replicas: 5, clients: 2, invariants: lawsWith(ADVICE), isByHand: true };
  for (let fromLast = 1; fromLast <= MOST_MESSAGES; fromLast++) {
    const cluster = logCluster(subject, spec);
    const hand = new ByHand(cluster);
    hand.wakeUntilSent('r1');
    hand.roundTrip('r1', 'r2', 'r4');
    propose(hand, 'c1', 'r1', 'a');
    hand.roundTrip('r1', 'r2');
    if (!outvote(cluster, hand, fromLast)) return;
    hand.wake('r1', 2 * HEARTBEAT_MS);
    hand.roundTrip('r1', 'r2');
  }
}
