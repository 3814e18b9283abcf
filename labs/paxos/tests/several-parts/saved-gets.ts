// Parts B and E: a get changes no store, and its votes still have to be saved.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, get, logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';
import { turnsByHand } from '../part-e/turns-by-hand.ts';

const B = append('x', 'b');

const SAVED_GET = {
  title: 'a vote for a get survives a restart',
  guide:
    'In this scene r3 votes for a get, and restarts when it is chosen. Save every vote before you send it, also for a command that changes nothing.',
};

export const getOfALeader: LabTest = labTest<ReplicatedLog>({
  ...SAVED_GET,
  id: 'B64',
  reading: { work: 'lamport-2001', section: '§2.5' },
  run: async (subject) => {
    const invariants = lawsWith(SAVED_GET.guide);
    await expectAnAnswer(logCluster(subject));
    const hand = new ByHand(logCluster(subject, { clients: 2, invariants, isByHand: true }));
    hand.wake('r1');
    hand.roundTrip('r1', 'r3');
    hand.askThrough('c1', 'r1', get('x'));
    hand.roundTrip('r1', 'r3');
    hand.restart('r3');
    hand.wake('r2', ALONE_MS);
    hand.roundTrip('r2', 'r3');
    hand.askThrough('c2', 'r2', B);
    hand.roundTrip('r2', 'r3');
  },
});

export const getOfAnOwner: LabTest = labTest<ReplicatedLog>({
  ...SAVED_GET,
  id: 'E38',
  guide: 'The test holds messages back, so that only r1 knows that its get is chosen.',
  reading: COORDINATED,
  run: async (subject) => {
    await expectAnAnswer(turnCluster(subject));
    const hand = turnsByHand(subject, SAVED_GET.guide, get('x'));
    hand.roundTrip('r1', 'r3');
    hand.restart('r3');
    hand.wake('r2');
    hand.roundTrip('r2', 'r3');
    hand.roundTrip('r2', 'r3');
  },
});
