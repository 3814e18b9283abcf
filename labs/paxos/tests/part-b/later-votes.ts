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
    const spec = { replicas: 5, clients: 3, invariants: lawsWith(guide), isByHand: true };
    // The first message of a new leader may be a heartbeat.
    for (const count of [1, 2]) {
      const hand = new ByHand(logCluster(subject, spec));
      hand.wake('r1');
      hand.roundTrip('r1', ...VOTERS);
      hand.askThrough('c1', 'r1', append('x', 'a'));
      hand.askThrough('c2', 'r1', append('x', 'b'));
      hand.roundTrip('r1', ...VOTERS);
      hand.wake('r4', ALONE_MS);
      hand.roundTrip('r4', ...VOTERS);
      for (const voter of VOTERS) hand.deliverFirst('r4', voter, count);
      hand.wake('r5', 2 * ALONE_MS);
      hand.roundTrip('r5', ...VOTERS);
      hand.askThrough('c3', 'r5', append('x', 'c'));
      hand.roundTrip('r5', ...VOTERS);
    }
  },
});
