// Part B: unlike a follower of Raft, an acceptor never cuts off the end of its log.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';

const VOTERS = ['r2', 'r3'];
const guide =
  'In this scene r2 and r3 vote for slots 1 and 2, and get only the first requests of the next leader. Each slot is a synod of its own: keep the votes of later slots, because they may be chosen.';

export const laterVotesStay: LabTest = labTest<ReplicatedLog>({
  id: 'B65',
  title: 'a vote in a new ballot leaves the votes of later slots alone',
  reading: { work: 'lamport-2001', section: '§3' },
  guide,
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    const spec = { replicas: 7, clients: 3, invariants: lawsWith(guide), isByHand: true };
    // The first message of a new leader may be a heartbeat.
    for (const count of [1, 2]) {
      const hand = new ByHand(logCluster(subject, spec));
      // Four of seven choose b for slot 2. r4 misses a for slot 1.
      hand.wake('r1');
      hand.roundTrip('r1', ...VOTERS, 'r4');
      hand.askThrough('c1', 'r1', append('x', 'a'));
      hand.lose('r1', 'r4');
      hand.askThrough('c2', 'r1', append('x', 'b'));
      hand.roundTrip('r1', ...VOTERS, 'r4');
      // r5 hears only of b, and proposes a no-op for slot 1.
      hand.wake('r5', ALONE_MS);
      for (const voter of VOTERS) hand.lose('r5', voter);
      hand.roundTrip('r5', 'r4', 'r6', 'r7');
      for (const voter of VOTERS) hand.deliverFirst('r5', voter, count);
      // In the majority of r6, only the two voters can tell of b.
      hand.wake('r6');
      hand.roundTrip('r6', ...VOTERS, 'r7');
      hand.askThrough('c3', 'r6', append('x', 'c'));
      hand.roundTrip('r6', ...VOTERS, 'r7');
      hand.roundTrip('r6', 'r1');
    }
  },
});
