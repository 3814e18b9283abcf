// Part B: a leader may say only how far the log is chosen. Its followers then take their own votes for the chosen values.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { logCluster } from '../log-cluster.ts';
import { lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

const SAME_ROUND =
  'In this scene r1 and r3 begin their first ballots at once. r2 votes for a in one of them, and b is chosen in the other. Then r2 gets only a heartbeat. "Chosen up to this slot" vouches only for the votes of the ballot that says it. Compare whole ballots: two of them can have the same round.';

const LATE_ANSWER =
  'In this scene r1 is behind and tells r3 so. Then r1 leads, and only r2 votes for its command a. r3 gets b chosen in a higher ballot, and only then answers the old message of r1. A leader that says "chosen up to this slot" vouches for the votes of its own ballot. So it has to ignore such a late answer, or give up when it learns a value that it has not proposed.';

const fiveWith = (advice: string): Parameters<typeof logCluster>[1] => ({
  replicas: 5,
  clients: 3,
  invariants: lawsWith(advice),
  isByHand: true,
});

function voteOfTheSameRound(subject: Subject<ReplicatedLog>, first: NodeId, second: NodeId): void {
  const hand = new ByHand(logCluster(subject, fiveWith(SAME_ROUND)));
  hand.wakeUntilSent(first);
  hand.wakeUntilSent(second);
  hand.roundTrip(first, 'r2', 'r4');
  propose(hand, 'c1', first, 'a');
  hand.roundTrip(first, 'r2');
  hand.roundTrip(second, 'r4', 'r5');
  propose(hand, 'c2', second, 'b');
  hand.roundTrip(second, 'r4', 'r5');
  hand.lose(second, 'r2');
  hand.wake(second, HEARTBEAT_MS);
  hand.roundTrip(second, 'r2');
}

function catchUpAsALeader(subject: Subject<ReplicatedLog>): void {
  const cluster = logCluster(subject, fiveWith(LATE_ANSWER));
  const hand = new ByHand(cluster);
  hand.wakeUntilSent('r3');
  hand.roundTrip('r3', 'r4', 'r5');
  propose(hand, 'c3', 'r3', 'first');
  hand.roundTrip('r3', 'r4', 'r5');
  hand.lose('r3', 'r1');
  hand.wake('r3', HEARTBEAT_MS);
  hand.deliverFirst('r3', 'r1', Infinity);
  const late = cluster.pending().filter(({ from, node }) => from === 'r1' && node === 'r3');
  hand.wakeUntilSent('r1');
  hand.roundTrip('r1', 'r2', 'r4');
  hand.roundTrip('r1', 'r2', 'r4');
  propose(hand, 'c1', 'r1', 'a');
  hand.roundTrip('r1', 'r2');
  hand.restart('r3');
  lead(hand, 'r3', 'r4', 'r5');
  propose(hand, 'c2', 'r3', 'b');
  hand.roundTrip('r3', 'r4', 'r5');
  hand.lose('r3', 'r1');
  hand.deliverFirst('r1', 'r3', late.length);
  hand.deliverFirst('r3', 'r1', Infinity);
  hand.wake('r1', HEARTBEAT_MS);
  hand.roundTrip('r1', 'r2');
}

export const chosenUpTo: LabTest = labTest<ReplicatedLog>({
  id: 'B103',
  title: 'a heartbeat does not make a follower take a vote that has lost for chosen',
  reading: { work: 'lamport-2001', section: '§2.3' },
  guide: 'First make B1 pass.',
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    // Either of the two may have the higher ballot.
    voteOfTheSameRound(subject, 'r1', 'r3');
    voteOfTheSameRound(subject, 'r3', 'r1');
    catchUpAsALeader(subject);
  },
});
