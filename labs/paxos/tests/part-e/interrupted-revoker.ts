// Part E: a revoker crashes after each effect of its step to phase 2, and revokes the slot again.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { type ByHand, expectAnAnswer } from '../by-hand.ts';
import { append } from '../log-cluster.ts';
import { withEachCrash } from '../several-parts/interrupted-saves.ts';
import { lawsWith } from '../steering.ts';
import { COORDINATED, turnCluster, turnLaws } from '../turn-laws.ts';

const NEW_BALLOT =
  'r3 crashed while it revoked slot 1, and revoked it again. Compare its ballots before and after the crash. Save a ballot before you use it, and begin a higher one after a restart.';

function revokeWithOwner(hand: ByHand, revoker: NodeId): void {
  hand.lose(revoker, 'r1');
  hand.wake(revoker);
  for (let trip = 0; trip < 2; trip++) hand.roundTrip(revoker, 'r1');
}

export const interruptedRevoker: LabTest = labTest<ReplicatedLog>({
  id: 'E49',
  title: 'a revoker that restarts does not use its ballot again',
  reading: COORDINATED,
  guide: 'First make E6 pass.',
  run: async (subject) => {
    const calm = turnCluster(subject);
    await expectAnAnswer(calm);
    const spec = { ...calm.spec, invariants: lawsWith(NEW_BALLOT, turnLaws) };
    withEachCrash(subject, spec, (hand, interrupt) => {
      hand.ask('r1', append('x', 'a'));
      hand.ask('r3', append('x', 'b'));
      for (let trip = 0; trip < 2; trip++) hand.roundTrip('r3', 'r2');
      // r2 votes for a no-op in slot 1. r3 may crash before its own vote.
      hand.wake('r3');
      interrupt('r3', () => hand.roundTrip('r3', 'r2'));
      hand.deliverFirst('r3', 'r2', Infinity);
      // If r3 has no vote, it finds a and has it chosen. Only r3 knows that.
      revokeWithOwner(hand, 'r3');
      // r2 compares the ballots of a and the no-op. Its first try may be refused.
      for (let tries = 0; tries < 2; tries++) revokeWithOwner(hand, 'r2');
    });
  },
});
