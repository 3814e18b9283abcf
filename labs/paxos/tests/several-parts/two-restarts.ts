// Parts A and E: a node restarts twice, and gets no message in between.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog, Synod } from '../../contract.ts';
import { expectAnAnswer } from '../by-hand.ts';
import { turnsByHand } from '../part-e/turns-by-hand.ts';
import { acceptedBy, chosenFor, cutOff, lose, propose, restart, synod } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';

const KEEP_DISK =
  'Check that onStart neither deletes saved state nor saves initial values over it.';

export const proposerTwice: LabTest = labTest<Synod>({
  id: 'A30',
  title: 'a proposer knows its last ballot after two restarts in a row',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide: `First make A28 pass. ${KEEP_DISK}`,
  run: async (subject) => {
    const cluster = synod(subject, { invariants: synodLaws });
    lose(cluster, 'Accept', { to: 'a2' });
    cutOff(cluster, 'a3');
    propose(cluster, 'p1', 'red');
    await acceptedBy(cluster, 'red', 'a1');
    cluster.crash('p1');
    cluster.heal();
    cutOff(cluster, 'a1');
    await restart(cluster, 'p1');
    await restart(cluster, 'p1');
    await chosenFor(cluster, propose(cluster, 'p1', 'blue'));
  },
});

export const voterTwice: LabTest = labTest<ReplicatedLog>({
  id: 'E41',
  title: 'a vote survives two restarts in a row',
  reading: COORDINATED,
  guide: 'First make E38 pass.',
  run: async (subject) => {
    await expectAnAnswer(turnCluster(subject));
    const hand = turnsByHand(subject, `r3 voted for slot 1, and restarted twice. ${KEEP_DISK}`);
    hand.roundTrip('r1', 'r3');
    hand.restart('r3');
    hand.restart('r3');
    hand.wake('r2');
    hand.roundTrip('r2', 'r3');
    hand.roundTrip('r2', 'r3');
  },
});
