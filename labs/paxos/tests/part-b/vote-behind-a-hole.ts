// Part B: B49 makes its hole by a short loss, which a leader that collects commands may miss. This scene makes it by hand.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { withBatchTimers } from '../batch-timers.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

const guide =
  'In this scene r2 misses the request for a, votes for b in a later slot, and restarts. Then r3 leads without r1. A slot behind a hole may be chosen: after a restart, load every slot that is on the disk.';

const test = labTest<ReplicatedLog>({
  id: 'B101',
  title: 'a voter that has missed one batch still has the next one after a restart',
  reading: { work: 'lamport-2001', section: '§3' },
  guide,
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    const spec = { clients: 4, invariants: lawsWith(guide), isByHand: true };
    const hand = new ByHand(logCluster(subject, spec));
    lead(hand, 'r1', 'r2', 'r3');
    hand.askThrough('c1', 'r1', append('x', 'a'));
    hand.lose('r1', 'r2');
    hand.askThrough('c2', 'r1', append('x', 'b'));
    hand.roundTrip('r1', 'r2');
    hand.restart('r2');
    lead(hand, 'r3', 'r2');
    propose(hand, 'c3', 'r3', 'c');
    propose(hand, 'c4', 'r3', 'd');
    hand.roundTrip('r3', 'r2');
  },
});

export const voteBehindAHole: LabTest = withBatchTimers(test);
