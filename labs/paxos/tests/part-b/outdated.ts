// Part B: a higher ballot has made a no-op, a promise or a leader out of date.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

const ALL = Infinity;

function oldNoOp(hand: ByHand): void {
  lead(hand, 'r1', 'r2', 'r3');
  hand.askThrough('c1', 'r1', append('x', 'a'));
  hand.lose('r1', 'r2');
  hand.askThrough('c2', 'r1', append('x', 'b'));
  hand.deliverFirst('r1', 'r2', ALL);
  // r1 and r2 take turns. Each hears of the ballot of the other, and not of its proposals.
  for (const [candidate, other] of [
    ['r2', 'r1'],
    ['r1', 'r2'],
    ['r2', 'r1'],
  ] as const) {
    hand.lose(candidate, other);
    hand.lose(candidate, 'r3');
    hand.wakeUntilSent(candidate);
    hand.deliverFirst(candidate, other, ALL);
    hand.roundTrip(candidate, 'r3');
    if (candidate === 'r1') hand.roundTrip('r1', 'r3');
  }
  hand.roundTrip('r2', 'r3');
}

function oldPromise(hand: ByHand): void {
  hand.wakeUntilSent('r1');
  hand.deliverFirst('r1', 'r3', ALL);
  hand.wakeUntilSent('r2');
  hand.roundTrip('r2', 'r3');
  propose(hand, 'c2', 'r2', 'b');
  hand.roundTrip('r2', 'r3');
  hand.wakeUntilSent('r1');
  hand.lose('r1', 'r3');
  hand.deliverFirst('r3', 'r1', 1);
  propose(hand, 'c1', 'r1', 'a');
  hand.roundTrip('r1', 'r3');
}

function oldLeader(hand: ByHand): void {
  lead(hand, 'r1', 'r2', 'r3');
  lead(hand, 'r2', 'r3');
  hand.lose('r2', 'r1');
  hand.askThrough('c2', 'r2', append('x', 'b'));
  hand.roundTrip('r2', 'r1');
  propose(hand, 'c1', 'r1', 'a');
  hand.roundTrip('r1', 'r3');
}

const SCENES = [
  {
    play: oldNoOp,
    advice:
      'In this scene r2 alone accepts a no-op for the slot of a. Then r1 gets a chosen in a higher ballot, and r2 leads again. A no-op is a value like any other: take the vote with the highest ballot.',
  },
  {
    play: oldPromise,
    advice:
      'In this scene r3 promises the first ballot of r1, and then votes for b. That promise arrives in the next ballot of r1, and does not name b. Count a promise only if it names your present ballot.',
  },
  {
    play: oldLeader,
    advice:
      'In this scene the leader r1 misses phase 1 of r2, and votes for b in that higher ballot. Then a client sends it a. A leader gives up its ballot also when a request to accept raises its promise. It must not vote for its own proposal below that promise.',
  },
];

export const outdated: LabTest = labTest<ReplicatedLog>({
  id: 'B97',
  title: 'an old no-op, an old promise and an old leader replace no chosen command',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: 'First make B1 pass.',
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    for (const { play, advice } of SCENES) {
      const spec = { clients: 2, invariants: lawsWith(advice), isByHand: true };
      play(new ByHand(logCluster(subject, spec)));
    }
  },
});
