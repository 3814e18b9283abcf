// Part B: unlike a leader of Raft, a new leader takes no whole log. It compares the ballots of each slot.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

const VOTERS = ['r3', 'r4'];
const guide =
  'In this scene r1 alone accepts a, b and c. Then r2, r3 and r4 choose d in a higher ballot, and r1 leads again. The longest log does not win: for each slot, take the vote with the highest ballot in any promise. Drop your old proposals before you send anything in a new ballot, also before the first heartbeat repeats them.';

function amongFive(subject: Subject<ReplicatedLog>, advice: string): ByHand {
  const spec = { replicas: 5, clients: 2, invariants: lawsWith(advice), isByHand: true };
  const hand = new ByHand(logCluster(subject, spec));
  // r1 alone accepts a. r2 accepts b in a higher ballot, and its requests are under way.
  lead(hand, 'r1', ...VOTERS);
  propose(hand, 'c1', 'r1', 'a');
  for (const replica of ['r2', ...VOTERS, 'r5']) hand.lose('r1', replica);
  lead(hand, 'r2', ...VOTERS);
  propose(hand, 'c2', 'r2', 'b');
  return hand;
}

/** The promises arrive in this order. Then the same replicas get the proposals. */
function leadInOrder(
  hand: ByHand,
  candidate: string,
  aloneMs: number,
  voters: readonly string[],
): void {
  hand.wake(candidate, aloneMs);
  // The refusal of an earlier try would stop the candidate, so the answer to its last one comes first.
  for (const voter of voters) {
    hand.deliverFirst(candidate, voter, Infinity);
    hand.deliverInReverse(voter, candidate);
  }
  hand.roundTrip(candidate, ...voters);
}

/** Among three replicas, a candidate compares only one other vote with its own. */
function twoOtherVotes(subject: Subject<ReplicatedLog>): void {
  for (const voters of [
    ['r1', 'r3'],
    ['r3', 'r1'],
  ]) {
    const hand = amongFive(
      subject,
      'In this scene r5 has no vote. The promise of r1 names a, and that of r3 names b in a higher ballot. They arrive in either order. Compare each vote with the highest one that the promises have named so far, not only with your own.',
    );
    hand.roundTrip('r2', ...VOTERS);
    leadInOrder(hand, 'r5', 5 * ALONE_MS, voters);
  }
}

function oneCommandInTwoBallots(subject: Subject<ReplicatedLog>): void {
  const hand = amongFive(
    subject,
    'In this scene r1 has a vote for a in a first ballot, r2 for b in a second, and r4 for a in a third. r1 leads again, and hears r4 before r2. Keep the higher ballot also if a promise names the command that you have found already.',
  );
  for (const voter of VOTERS) hand.lose('r2', voter);
  lead(hand, 'r3', 'r1', 'r4');
  hand.roundTrip('r3', 'r4', 'r5');
  leadInOrder(hand, 'r1', ALONE_MS, ['r4', 'r2']);
}

export const longerLog: LabTest = labTest<ReplicatedLog>({
  id: 'B87',
  title: 'a replica that leads again gives up its longer log for one vote of a higher ballot',
  reading: { work: 'lamport-2001', section: '§3' },
  guide,
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    const spec = { replicas: 5, clients: 4, invariants: lawsWith(guide), isByHand: true };
    // The first message of a new leader may be a heartbeat.
    for (const count of [1, 2]) {
      const hand = new ByHand(logCluster(subject, spec));
      hand.wake('r1');
      hand.roundTrip('r1', 'r2', ...VOTERS);
      for (const [index, value] of ['a', 'b', 'c'].entries())
        hand.askThrough(`c${index + 1}`, 'r1', append('x', value));
      // Only r2 knows that d is chosen.
      hand.wake('r2', ALONE_MS);
      hand.roundTrip('r2', ...VOTERS);
      hand.askThrough('c4', 'r2', append('x', 'd'));
      hand.roundTrip('r2', ...VOTERS);
      // r1 hears of a higher ballot, and not of d.
      hand.deliverFirst('r2', 'r1', 1);
      for (const voter of VOTERS) hand.lose('r1', voter);
      hand.wake('r1', 3 * ALONE_MS);
      hand.roundTrip('r1', ...VOTERS);
      for (const voter of VOTERS) hand.deliverFirst('r1', voter, count);
      hand.roundTrip('r1', ...VOTERS);
    }
    twoOtherVotes(subject);
    oneCommandInTwoBallots(subject);
  },
});
