// Part E: an owner has put a command into a slot, and does not know yet what is chosen there.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, appliersOf, told } from '../log-cluster.ts';
import { withEachCrash } from '../several-parts/interrupted-saves.ts';
import { ALONE_MS } from '../steering.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';
import { clusterByHand, replicasByHand } from './turns-by-hand.ts';
import { twoTrips } from './two-trips.ts';

const [A, B, C] = [append('x', 'a'), append('x', 'b'), append('x', 'c')];
const THREE = ['r1', 'r2', 'r3'];

/** These replicas hear each other for some heartbeats, so that each applies the chosen slots. */
function exchange(hand: ByHand, replicas: readonly NodeId[]): void {
  for (let beats = 0; beats < 3; beats++) {
    for (const replica of replicas) {
      hand.wake(replica, HEARTBEAT_MS);
      twoTrips(hand, replica, ...replicas);
    }
  }
}

/** r1 and r3 have voted for a in slot 1, and r1 does not know that. r2 has chosen b in slot 2. */
function unheardVote(subject: Subject<ReplicatedLog>, advice: string): ByHand {
  const hand = replicasByHand(subject, 3, advice);
  hand.ask('r1', A);
  hand.deliverFirst('r1', 'r3', Infinity);
  hand.lose('r1', 'r2');
  hand.ask('r2', B);
  twoTrips(hand, 'r2', 'r3');
  hand.lose('r3', 'r1');
  hand.lose('r2', 'r1');
  return hand;
}

function skipBehindAnOpenSlot(subject: Subject<ReplicatedLog>): void {
  const hand = unheardVote(
    subject,
    'In this scene r1 still waits for slot 1 when it sees a command in slot 5, and skips slot 4. A skip covers only unused slots: name them, or say where they begin.',
  );
  hand.wake('r2');
  twoTrips(hand, 'r2', 'r3');
  for (const other of ['r2', 'r3']) hand.lose(other, 'r1');
  hand.ask('r2', C);
  hand.deliverFirst('r2', 'r1', Infinity);
  exchange(hand, THREE);
}

function revokedAfterARestart(subject: Subject<ReplicatedLog>): void {
  const hand = unheardVote(
    subject,
    'In this scene r1 uses slot 1 and restarts. Then r2 asks it for a promise in that slot. No request waits for the slot any more, but it is used: r1 may not skip it.',
  );
  hand.restart('r1');
  hand.wake('r2');
  hand.deliverFirst('r2', 'r1', Infinity);
  for (const other of ['r2', 'r3']) hand.lose('r1', other);
  twoTrips(hand, 'r2', 'r3');
  exchange(hand, THREE);
}

function ownVoteForANoOp(subject: Subject<ReplicatedLog>): void {
  const hand = replicasByHand(
    subject,
    5,
    'In this scene only r2 and the owner r1 vote for a no-op in slot 1, and a later ballot chooses the command there. Your own vote for a no-op does not tell you that it is chosen.',
  );
  hand.ask('r1', A);
  hand.roundTrip('r1', 'r5');
  hand.ask('r2', B);
  twoTrips(hand, 'r2', 'r3', 'r4', 'r5');
  hand.wake('r2');
  hand.roundTrip('r2', 'r3', 'r4');
  hand.deliverFirst('r2', 'r1', Infinity);
  hand.wake('r5', ALONE_MS);
  twoTrips(hand, 'r5', 'r3', 'r4');
  exchange(hand, ['r1', 'r2', 'r3', 'r4', 'r5']);
}

const SAVE_THE_SECOND_SLOT =
  'In this scene slot 1 of r1 gets a no-op, r1 gives its command another slot, and restarts. Save your next unused slot also when a command tries again (rule 4).';

function restartAfterASecondTry(subject: Subject<ReplicatedLog>): void {
  const cluster = clusterByHand(subject, 3, SAVE_THE_SECOND_SLOT);
  const hand = new ByHand(cluster);
  hand.ask('r1', A);
  for (const other of ['r2', 'r3']) hand.lose('r1', other);
  hand.ask('r2', B);
  twoTrips(hand, 'r2', 'r3');
  hand.wake('r2');
  twoTrips(hand, 'r2', 'r3');
  // r1 hears of the no-op. The others choose its second try, and it does not hear of that.
  hand.deliverFirst('r2', 'r1', Infinity);
  hand.deliverFirst('r1', 'r3', Infinity);
  hand.wake('r3');
  twoTrips(hand, 'r3', 'r2');
  hand.restart('r1');
  hand.ask('r1', C);
  exchange(hand, THREE);
  const asked = cluster.operations.at(-1);
  cluster.expect(
    asked?.answered !== true || appliersOf(cluster, C).size > 0,
    `r1 answered ${told(C)} with '${asked?.response?.result}', and no replica has applied that command`,
    asked,
    SAVE_THE_SECOND_SLOT,
  );
}

function crashAtTheLastVote(subject: Subject<ReplicatedLog>): void {
  const { spec } = clusterByHand(
    subject,
    5,
    'In this scene r1 counts its own vote and two others, and crashes while it tells the others. Only its disk can tell r4 of that vote. Save your own vote before you count it, also in ballot 0.',
  );
  withEachCrash(subject, spec, (hand, interrupt) => {
    hand.ask('r1', A);
    hand.roundTrip('r1', 'r2');
    hand.deliverFirst('r1', 'r3', Infinity);
    interrupt('r1', () => hand.deliverFirst('r3', 'r1', Infinity));
    hand.deliverFirst('r1', 'r2', Infinity);
    hand.ask('r4', B);
    twoTrips(hand, 'r4', 'r1', 'r5');
    hand.wake('r4');
    twoTrips(hand, 'r4', 'r1', 'r5');
  });
}

export const usedSlots: LabTest = labTest<ReplicatedLog>({
  id: 'E52',
  title: 'an owner keeps to a slot that it has used until it learns the chosen value',
  reading: COORDINATED,
  guide: 'First make E1 pass.',
  run: async (subject) => {
    await expectAnAnswer(turnCluster(subject));
    skipBehindAnOpenSlot(subject);
    revokedAfterARestart(subject);
    ownVoteForANoOp(subject);
    restartAfterASecondTry(subject);
    crashAtTheLastVote(subject);
  },
});
