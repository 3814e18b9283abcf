// Part B: a late refusal, a command in two slots, and stores that stand in for slots.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, logCluster, put } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { lead } from './hand-steps.ts';
import { askARestartedVoter } from './restarted-voter.ts';

const ALL = Infinity;
/** Code may send a store at once, or only beyond the usual limits for single slots: 64 and 100. */
const MISSED = [1, 110];
/** The handout gives a replica this time to delete a slot. */
const DELETED_MS = 2000;

/** Makes a test whose scene calls `begin` for each cluster of three replicas that it needs. */
function testByHand(
  about: { readonly id: string; readonly title: string; readonly guide: string },
  scene: (begin: () => ByHand, subject: Subject<ReplicatedLog>) => void,
): LabTest {
  const spec = { clients: 3, invariants: lawsWith(about.guide), isByHand: true };
  return labTest<ReplicatedLog>({
    ...about,
    reading: { work: 'lamport-2001', section: '§3' },
    run: async (subject) => {
      await expectAnAnswer(logCluster(subject));
      scene(() => new ByHand(logCluster(subject, spec)), subject);
    },
  });
}

/** The leader r1 gets commands of c1 chosen with r2. Its messages to r3 are lost. */
function chooseWithoutR3(hand: ByHand, commands: number): void {
  for (let count = 0; count < commands; count++) {
    if (count === 0) hand.askThrough('c1', 'r1', put('y', count));
    else hand.ask('c1', put('y', count));
    hand.deliverFirst('c1', 'r1', ALL);
    hand.roundTrip('r1', 'r2');
    hand.deliverFirst('r1', 'c1', ALL);
  }
  hand.lose('r1', 'r3');
}

const lateRefusal = testByHand(
  {
    id: 'B89',
    title: 'a late refusal takes back no promise',
    guide:
      'In this scene r1 promises a ballot of r3. Then it gets an old refusal, which names the lower ballot of r2. A refusal tells how high your next ballot has to be. It never lowers your promise.',
  },
  (begin) => {
    const hand = begin();
    hand.wake('r1');
    hand.deliverFirst('r1', 'r2', ALL);
    hand.lose('r2', 'r1');
    lead(hand, 'r2', 'r3');
    // The refusal of r3 waits until its own request for a promise has overtaken it.
    hand.deliverFirst('r1', 'r3', ALL);
    hand.wake('r3', ALONE_MS);
    hand.deliverInReverse('r3', 'r1');
    hand.deliverFirst('r1', 'r3', ALL);
    hand.askThrough('c1', 'r2', append('x', 'a'));
    hand.roundTrip('r2', 'r1');
    hand.askThrough('c2', 'r3', append('x', 'b'));
    hand.roundTrip('r3', 'r1');
  },
);

const commandInTwoSlots = testByHand(
  {
    id: 'B90',
    title: 'a new leader that finds one command in two slots keeps it in both',
    guide:
      'In this scene r1 alone accepts a. Then r2 and r3 choose a copy of it for the next slot, and r1 leads again. Either slot may be the one that is chosen, so propose what the promises name for each. Skip a copy only when you apply it.',
  },
  (begin) => {
    const hand = begin();
    lead(hand, 'r1', 'r2', 'r3');
    hand.askThrough('c1', 'r1', append('x', 'a'));
    lead(hand, 'r2', 'r3');
    hand.askThrough('c2', 'r2', append('x', 'b'));
    hand.lose('r2', 'r3');
    hand.deliverFirst('c1', 'r2', ALL);
    hand.roundTrip('r2', 'r3');
    // r1 hears of a higher ballot, and not of its slots.
    hand.deliverFirst('r2', 'r1', 1);
    hand.lose('r1', 'r3');
    hand.wake('r1', 3 * ALONE_MS);
    hand.roundTrip('r1', 'r3');
    hand.roundTrip('r1', 'r3');
  },
);

const voteBehindAStore = testByHand(
  {
    id: 'B91',
    title: 'a replica that catches up keeps its votes for later slots',
    guide:
      'In this scene r3 is behind. It accepts a, and only then gets what it has missed. A whole store replaces only the slots that it contains. Keep your votes for all later slots, also on the disk: they may be chosen.',
  },
  (begin) => {
    for (const missed of MISSED) {
      for (const restarts of [false, true]) {
        const hand = begin();
        lead(hand, 'r1', 'r2', 'r3');
        chooseWithoutR3(hand, missed);
        hand.wake('r1', HEARTBEAT_MS);
        hand.roundTrip('r1', 'r3');
        hand.askThrough('c2', 'r1', append('x', 'a'));
        hand.deliverInReverse('r1', 'r3');
        hand.deliverFirst('r3', 'r1', ALL);
        if (restarts) hand.restart('r3');
        lead(hand, 'r2', 'r3');
        hand.askThrough('c3', 'r2', append('x', 'b'));
        hand.roundTrip('r2', 'r3');
      }
    }
  },
);

const askedForADeletedSlot = testByHand(
  {
    id: 'B92',
    title: 'a replica that is behind gets no other value chosen for an applied slot',
    guide:
      'In this scene r3 is an old leader that has missed commands. It asks r1 to accept b, and then for a promise. Refuse a ballot below your promise, also for a slot that you have applied. Keep a slot until all replicas have applied it. If you delete it sooner, a candidate that lacks it needs your store before it may count your promise.',
  },
  (begin, subject) => {
    for (const missed of MISSED) {
      const hand = begin();
      lead(hand, 'r3', 'r1', 'r2');
      hand.askThrough('c2', 'r3', append('x', 'b'));
      lead(hand, 'r1', 'r2');
      chooseWithoutR3(hand, missed);
      hand.wake('r1', DELETED_MS);
      hand.lose('r1', 'r3');
      // The refusal of an earlier heartbeat would stop r3 before the answer to its request.
      hand.deliverInReverse('r3', 'r1');
      hand.deliverFirst('r1', 'r3', ALL);
      hand.lose('r3', 'r2');
      lead(hand, 'r3', 'r1');
      hand.roundTrip('r3', 'r2');
    }
    askARestartedVoter(subject, DELETED_MS);
  },
);

export const heldMessages: readonly LabTest[] = [
  lateRefusal,
  commandInTwoSlots,
  voteBehindAStore,
  askedForADeletedSlot,
];
