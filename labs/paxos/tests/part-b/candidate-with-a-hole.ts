// Part B: the candidate itself has a hole in its log.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { withBatchTimers } from '../batch-timers.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

const OWN_VOTE =
  'In this scene r2 misses the request for a, and votes for b in a later slot. Then r2 leads without r1. A candidate that counts its own promise also counts all its own votes: do not stop at the first empty slot of your log.';

const FIRST_OPEN_SLOT =
  'In this scene r1 knows that b is chosen, while the slot of a before it is open. r3 fills that slot with another value, and then r1 leads again. A candidate asks about every slot that it has not applied, also those before the last one that it knows to be chosen.';

/** r1 and r2 choose b. Only r1 has a, in the slot before it. */
function leaveAHole(subject: Subject<ReplicatedLog>, advice: string): ByHand {
  const spec = { clients: 4, invariants: lawsWith(advice), isByHand: true };
  const hand = new ByHand(logCluster(subject, spec));
  hand.wakeUntilSent('r1');
  hand.roundTrip('r1', 'r2', 'r3');
  hand.askThrough('c1', 'r1', append('x', 'a'));
  hand.lose('r1', 'r2');
  hand.askThrough('c2', 'r1', append('x', 'b'));
  hand.roundTrip('r1', 'r2');
  return hand;
}

function leadWithAVote(subject: Subject<ReplicatedLog>): void {
  const hand = leaveAHole(subject, OWN_VOTE);
  lead(hand, 'r2', 'r3');
  propose(hand, 'c3', 'r2', 'c');
  propose(hand, 'c4', 'r2', 'd');
  hand.roundTrip('r2', 'r3');
}

function leadWithAChosenSlot(subject: Subject<ReplicatedLog>): void {
  const hand = leaveAHole(subject, FIRST_OPEN_SLOT);
  hand.wakeUntilSent('r3');
  hand.roundTrip('r3', 'r2');
  // r2 votes, and does not hear what is chosen.
  hand.roundTrip('r3', 'r2');
  hand.restart('r1');
  hand.lose('r1', 'r2');
  hand.wake('r1', ALONE_MS);
  hand.roundTrip('r1', 'r2');
  hand.roundTrip('r1', 'r2');
}

const test = labTest<ReplicatedLog>({
  id: 'B105',
  title: 'a candidate with a hole in its own log replaces no chosen value',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: 'First make B1 pass.',
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    leadWithAVote(subject);
    leadWithAChosenSlot(subject);
  },
});

export const candidateWithAHole: LabTest = withBatchTimers(test);
