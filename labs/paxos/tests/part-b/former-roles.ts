// Scenes of B71 and B86: a promise binds a candidate and a leader like a follower.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand } from '../by-hand.ts';
import { logCluster } from '../log-cluster.ts';
import { lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

function begin(subject: Subject<ReplicatedLog>, advice: string): ByHand {
  const spec = { clients: 2, invariants: lawsWith(advice), isByHand: true };
  return new ByHand(logCluster(subject, spec));
}

/** r2 leads, and its request to accept a is under way. r1 hears nothing of that, and promises a higher ballot of r3. */
function promiseAboveARequest(hand: ByHand): void {
  lead(hand, 'r2', 'r3');
  // The refusal of its prepare would stop r2 before the answer to its request.
  hand.lose('r2', 'r1');
  propose(hand, 'c1', 'r2', 'a');
  // r1 would be a follower at a second prepare.
  hand.wakeUntilSent('r3');
  hand.roundTrip('r3', 'r1');
}

/** If r1 accepts a, then a is chosen, and r3 still gets b chosen. */
function deliverTheRequest(hand: ByHand): void {
  hand.roundTrip('r2', 'r1');
  propose(hand, 'c2', 'r3', 'b');
  hand.roundTrip('r3', 'r2');
  hand.roundTrip('r3', 'r1');
}

export function requestToACandidate(subject: Subject<ReplicatedLog>): void {
  const hand = begin(
    subject,
    'In this scene r1 promises a ballot of r3, and then begins one of its own. A request of the older leader r2 arrives. A candidate refuses a ballot below its promise too: it must not follow each leader that it hears.',
  );
  promiseAboveARequest(hand);
  hand.wakeUntilSent('r1');
  hand.lose('r1', 'r3');
  deliverTheRequest(hand);
}

export function promiseInAnotherRole(subject: Subject<ReplicatedLog>): void {
  for (const role of ['candidate', 'leader']) {
    const hand = begin(
      subject,
      `First make B41 pass. In this scene r1 is a ${role} when it promises a higher ballot of r3, and it restarts. Then a request of r2 arrives, in a ballot between these two. Save the new promise also on the path on which a ${role} gives up its ballot.`,
    );
    hand.wakeUntilSent('r1');
    if (role === 'leader') hand.roundTrip('r1', 'r3');
    hand.lose('r1', 'r3');
    promiseAboveARequest(hand);
    hand.restart('r1');
    deliverTheRequest(hand);
  }
}
