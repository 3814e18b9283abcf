// Part B: unlike a leader of Raft, a new leader takes no whole log. It compares the ballots of each slot.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';

const VOTERS = ['r3', 'r4'];
const guide =
  'In this scene r1 alone accepts a, b and c. Then r2, r3 and r4 choose d in a higher ballot, and r1 leads again. The longest log does not win: for each slot, take the vote with the highest ballot in any promise. Drop your old proposals before you send anything in a new ballot, also before the first heartbeat repeats them.';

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
  },
});
