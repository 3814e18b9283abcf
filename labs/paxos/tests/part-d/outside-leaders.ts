// Part D: a replica that is no member may lead, so it needs ballots of its own.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append } from '../log-cluster.ts';
import { lawsWith } from '../steering.ts';
import { nodesWith, OLD } from './nodes.ts';

const nodes = nodesWith({ clients: 2 });
const network = { delayMs: 5 };
const guide =
  'Compare the ballots of the two leaders. Compute a ballot from your place among all replicas and from their number, not from the members.';

/** A rival of r4, and the number of ballots that it begins. With a step of three, the second of r1 is the first of r4. */
const RIVALS = [
  ['r5', 1],
  ['r1', 2],
  ['r3', 2],
] as const;

export const outsideLeaders: LabTest = labTest<ReplicatedLog>({
  id: 'D26',
  title: 'a replica that is no member shares no ballot with another replica',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide,
  run: async (subject) => {
    await expectAnAnswer(subject.cluster({ nodes, network }));
    for (const [rival, ballots] of RIVALS) {
      const hand = new ByHand(
        subject.cluster({ nodes, invariants: lawsWith(guide), network, isByHand: true }),
      );
      const voters = OLD.filter((member) => member !== rival);
      for (let count = 0; count < ballots; count++) {
        hand.restart(rival);
        hand.wakeUntilSent(rival);
      }
      hand.wakeUntilSent('r4');
      for (const leader of [rival, 'r4']) hand.roundTrip(leader, ...voters);
      hand.askThrough('c1', rival, append('x', 'a'));
      hand.askThrough('c2', 'r4', append('x', 'b'));
      for (const leader of [rival, 'r4']) hand.roundTrip(leader, ...voters);
    }
  },
});
