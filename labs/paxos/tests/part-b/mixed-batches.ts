// Part B: one message carries several slots, and they are not all in the same state.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { logCluster } from '../log-cluster.ts';
import { lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

const ALL = Infinity;

function requestsForAChosenSlot(hand: ByHand): void {
  lead(hand, 'r1', 'r2', 'r3', 'r4');
  propose(hand, 'c1', 'r1', 'a');
  hand.roundTrip('r1', 'r2', 'r3', 'r4');
  hand.lose('r1', 'r2');
  propose(hand, 'c2', 'r1', 'b');
  hand.deliverFirst('r1', 'r2', ALL);
  lead(hand, 'r2', 'r3', 'r4');
  // The news of a arrives after the promises, and before the requests of r2.
  for (const voter of ['r3', 'r4']) hand.deliverFirst('r1', voter, ALL);
  hand.roundTrip('r2', 'r3', 'r4');
}

function votesForAChosenSlot(hand: ByHand): void {
  lead(hand, 'r1', 'r2', 'r3', 'r4');
  propose(hand, 'c1', 'r1', 'a');
  hand.roundTrip('r1', 'r2');
  propose(hand, 'c2', 'r1', 'b');
  // The next heartbeat repeats both requests.
  hand.lose('r1', 'r3');
  hand.wake('r1', HEARTBEAT_MS);
  hand.roundTrip('r1', 'r3');
}

const SCENES = [
  {
    play: requestsForAChosenSlot,
    advice:
      'In this scene r2 asks r3 and r4 to accept a and b, and they know already that a is chosen. If one message carries several slots, handle each slot by itself: a chosen slot does not make the message a copy.',
  },
  {
    play: votesForAChosenSlot,
    advice:
      'In this scene r3 votes for a and b, and r2 only for a. So a has a majority, and b has none. Count the votes of each slot by itself, also if one message carries several of them.',
  },
];

export const mixedBatches: LabTest = labTest<ReplicatedLog>({
  id: 'B100',
  title: 'a chosen slot decides nothing about the other slots of its message',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: 'First make B1 pass.',
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    for (const { play, advice } of SCENES) {
      const spec = { replicas: 5, clients: 2, invariants: lawsWith(advice), isByHand: true };
      play(new ByHand(logCluster(subject, spec)));
    }
  },
});
