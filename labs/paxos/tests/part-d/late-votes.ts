// Part D: a leader has one slot open at a time, and a vote for the slot before it comes late.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Command, Members, ReplicatedLog } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { expectAnAnswer } from '../by-hand.ts';
import { append, told } from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { MembersByHand } from './members-by-hand.ts';
import { nodesWith, OLD } from './nodes.ts';

const spec = { nodes: nodesWith({ clients: 3 }), network: { delayMs: 5 } };

function lateVoteFor(subject: Subject<ReplicatedLog>, first: Command | Members): void {
  const invariants = lawsWith(
    `In this scene the vote of r3 for ${told(first)} reaches r1 when the next slot is open. Only r1 has voted in that slot. Count a vote only for the slot that it names, also if you have one slot open at a time.`,
  );
  const hand = new MembersByHand(subject.cluster({ ...spec, invariants, isByHand: true }));
  hand.wakeUntilSent('r1');
  for (let trip = 0; trip < 2; trip++) hand.roundTrip('r1', 'r2', 'r3');
  hand.askOnce('c1', 'r1', first);
  // A leader may collect commands before it sends them.
  hand.wake('r1', ROUND_TRIP_MS);
  hand.deliverFirst('r1', 'r3', Infinity);
  hand.roundTrip('r1', 'r2');
  hand.askOnce('c2', 'r1', append('x', 'b'));
  hand.wake('r1', ROUND_TRIP_MS);
  hand.deliverFirst('r3', 'r1', Infinity);
  // r2 and r3 choose another command for that slot.
  hand.wake('r2', ALONE_MS);
  for (let trip = 0; trip < 3; trip++) hand.roundTrip('r2', 'r3');
  hand.wake('r2');
  hand.roundTrip('r2', 'r3');
  hand.askOnce('c3', 'r2', append('x', 'c'));
  hand.wake('r2', ROUND_TRIP_MS);
  for (let trip = 0; trip < 2; trip++) hand.roundTrip('r2', 'r3');
}

export const lateVotes: LabTest = labTest<ReplicatedLog>({
  id: 'D36',
  title: 'a late vote for one slot does not count for the next one',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: 'First make D1 pass.',
  run: async (subject) => {
    await expectAnAnswer(subject.cluster({ ...spec, invariants: logLaws }));
    lateVoteFor(subject, append('x', 'a'));
    lateVoteFor(subject, { kind: 'members', replicas: OLD });
  },
});
