// Part D: a new leader finds a change, and a vote for the slot behind it.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';

const nodes = Object.fromEntries([
  ...['r1', 'r2', 'r3', 'r4', 'r5'].map((replica) => [replica, 'replica-with-members'] as const),
  ...['c1', 'c2', 'c3'].map((client) => [client, 'client'] as const),
]);
const network = { delayMs: 5 };
const guide =
  'In this scene r3 finds a change in one promise, and a vote for the next slot in another. Such a value waits like a new command: propose it when you have applied all slots before it.';

export const foundBehind: LabTest = labTest<ReplicatedLog>({
  id: 'D25',
  title: 'a value from a promise waits for the slots before it, too',
  reading: { work: 'lamport-2001', section: '§3' },
  guide,
  run: async (subject) => {
    await expectAnAnswer(subject.cluster({ nodes, network }));
    const invariants = lawsWith(guide);
    const hand = new ByHand(subject.cluster({ nodes, invariants, network, isByHand: true }));
    // r1 and r3 choose the change. r4 and r5 learn that, and r2 and r3 do not.
    hand.wake('r1');
    hand.roundTrip('r1', 'r3');
    hand.askThrough('c1', 'r1', { kind: 'members', replicas: ['r2', 'r4', 'r5'] });
    hand.roundTrip('r1', 'r3');
    for (let beats = 0; beats < 3; beats++) {
      hand.wake('r1', HEARTBEAT_MS);
      hand.roundTrip('r1', 'r4', 'r5');
    }
    // Only r2 votes for b. Then r4 and r5 choose c for its slot.
    hand.lose('r1', 'r2');
    hand.askThrough('c2', 'r1', append('x', 'b'));
    hand.roundTrip('r1', 'r2');
    hand.wake('r4');
    hand.roundTrip('r4', 'r5');
    hand.askThrough('c3', 'r4', append('x', 'c'));
    hand.roundTrip('r4', 'r5');
    // r3 leads the old members. If it asks for both slots at once, the vote for b comes back first.
    hand.wake('r3', 2 * ALONE_MS);
    hand.roundTrip('r3', 'r2');
    hand.deliverFirst('r3', 'r2', Infinity);
    hand.deliverInReverse('r2', 'r3');
  },
});
