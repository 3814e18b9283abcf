// Parts A, B and E: a node crashes inside its onStart, while it recovers from an earlier crash.

import { forEachInterruptedStart, labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog, Synod } from '../../contract.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, logCluster } from '../log-cluster.ts';
import { turnsByHand } from '../part-e/turns-by-hand.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { acceptedBy, chosenFor, cutOff, lose, propose, synod } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';

const reading = { work: 'lamport-2001', section: '§2.5' };
const title = 'a vote survives a crash inside onStart';
const KEEP_DISK =
  'A node may crash after any step of onStart. So onStart must not delete or reset saved state, even if it saves that state again a moment later.';

const HELD_BACK = 'The test holds messages back, so that only r1 knows that its command is chosen.';
const A_ADVICE = `First make A9, A10 and A28 pass. ${KEEP_DISK}`;

export const startOfASynod: LabTest = labTest<Synod>({
  id: 'A32',
  title: 'an accepted value and a used ballot survive a crash inside onStart',
  reading,
  guide: A_ADVICE,
  run: async (subject) => {
    const invariants = synodLaws.map((law) => ({ ...law, advice: A_ADVICE }));
    await forEachInterruptedStart(async (interrupt) => {
      const cluster = synod(subject, { proposers: 2, invariants });
      cutOff(cluster, 'a3', 'p2');
      await chosenFor(cluster, propose(cluster, 'p1', 'red'));
      await interrupt(cluster, 'a2');
      cluster.heal();
      cutOff(cluster, 'a1', 'p1');
      await chosenFor(cluster, propose(cluster, 'p2', 'blue'));
    });
    await forEachInterruptedStart(async (interrupt) => {
      const cluster = synod(subject, { invariants });
      lose(cluster, 'Accept', { to: 'a2' });
      cutOff(cluster, 'a3');
      propose(cluster, 'p1', 'red');
      await acceptedBy(cluster, 'red', 'a1');
      await interrupt(cluster, 'p1');
      cluster.heal();
      cutOff(cluster, 'a1');
      await chosenFor(cluster, propose(cluster, 'p1', 'blue'));
    });
  },
});

export const startOfAFollower: LabTest = labTest<ReplicatedLog>({
  id: 'B67',
  title,
  reading,
  guide: HELD_BACK,
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    const invariants = lawsWith(`First make B64 pass. ${KEEP_DISK}`);
    await forEachInterruptedStart(async (interrupt) => {
      const hand = new ByHand(logCluster(subject, { clients: 2, invariants, isByHand: true }));
      hand.wake('r1');
      hand.roundTrip('r1', 'r3');
      hand.askThrough('c1', 'r1', append('x', 'a'));
      hand.roundTrip('r1', 'r3');
      await hand.interruptStart('r3', interrupt);
      hand.wake('r2', ALONE_MS);
      hand.roundTrip('r2', 'r3');
      hand.askThrough('c2', 'r2', append('x', 'b'));
      hand.roundTrip('r2', 'r3');
    });
  },
});

export const startOfAVoter: LabTest = labTest<ReplicatedLog>({
  id: 'E42',
  title,
  reading: COORDINATED,
  guide: HELD_BACK,
  run: async (subject) => {
    await expectAnAnswer(turnCluster(subject));
    await forEachInterruptedStart(async (interrupt) => {
      const hand = turnsByHand(subject, `First make E38 pass. ${KEEP_DISK}`);
      hand.roundTrip('r1', 'r3');
      await hand.interruptStart('r3', interrupt);
      hand.wake('r2');
      hand.roundTrip('r2', 'r3');
      hand.roundTrip('r2', 'r3');
    });
  },
});
