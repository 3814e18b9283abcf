// Part E: scenes for replicas that revoke many slots at once, or that learn a value from the votes of others.

import {
  explainedTest,
  type Explainer,
  labTest,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { type ByHand, expectAnAnswer } from '../by-hand.ts';
import { beforeTheScene } from '../causes/guides.ts';
import { firstSlotMisstep } from '../causes/slot-missteps.ts';
import { append } from '../log-cluster.ts';
import { ALONE_MS } from '../steering.ts';
import { COORDINATED as reading, turnCluster } from '../turn-laws.ts';
import { replicasByHand } from './turns-by-hand.ts';

const VOTERS = ['r3', 'r4', 'r5'];

/** A range of up to four slots ends within so many turns. More turns make the test slow. */
const MANY_TURNS = 3;

function talk(hand: ByHand, caller: NodeId, trips: number, callees = VOTERS): void {
  for (let trip = 0; trip < trips; trip++) hand.roundTrip(caller, ...callees);
}

function loseAllOf(hand: ByHand, sender: NodeId): void {
  for (const receiver of ['r1', 'r2', ...VOTERS]) hand.lose(sender, receiver);
}

/** All know the commands of r2. r1 has used one turn more than r2, and none of its messages has arrived. */
function takeTurns(hand: ByHand, turns: number): void {
  for (let turn = 0; turn <= turns; turn++) hand.ask('r1', append('x', `a${turn}`));
  for (let turn = 0; turn < turns; turn++) hand.ask('r2', append('x', `b${turn}`));
  talk(hand, 'r2', 2);
  hand.deliverFirst('r2', 'r1', Infinity);
}

/** No output shows a no-op, so r2 applies a command behind the slots of r1. */
function goOnWithoutOwner(hand: ByHand): void {
  talk(hand, 'r2', 2);
  hand.ask('r2', append('x', 'c'));
  talk(hand, 'r2', 2);
  hand.wake('r2');
  talk(hand, 'r2', 3);
}

function votesInLaterSlots(subject: Subject<ReplicatedLog>): void {
  const hand = replicasByHand(
    subject,
    5,
    'Only r1 knew that slots 1 and 6 were chosen, and r2 revoked slot 1 before it had heard of slot 6. If a revocation covers several slots, a promise names the vote of each, and the revoker proposes each of these values.',
  );
  takeTurns(hand, 1);
  talk(hand, 'r1', 1);
  hand.wake('r2');
  goOnWithoutOwner(hand);
}

function promisesInLaterSlots(
  subject: Subject<ReplicatedLog>,
  { turns = 1, restarts = false },
): void {
  const hand = replicasByHand(
    subject,
    5,
    restarts
      ? 'The voters restarted between the two phases of r2, and then got the commands of r1. If a revocation covers several slots, save and load the promise for all of them.'
      : 'The commands of r1 reached the voters between the two phases of r2. If a revocation covers several slots, the promise holds for each: also for the last one, and for those that the voter has not heard of.',
  );
  takeTurns(hand, turns);
  hand.wake('r2');
  talk(hand, 'r2', 1);
  if (restarts) for (const voter of VOTERS) hand.restart(voter);
  talk(hand, 'r1', 1);
  // r1 finishes the slots in which it was refused, and tells nobody what is chosen.
  loseAllOf(hand, 'r1');
  hand.wake('r1');
  talk(hand, 'r1', 2);
  goOnWithoutOwner(hand);
}

function higherPromiseInALaterSlot(subject: Subject<ReplicatedLog>): void {
  const hand = replicasByHand(
    subject,
    5,
    'The voters had promised r1 a high ballot for slot 6 when r2 revoked slot 1. If a revocation covers several slots, compare its ballot with the promise of each, and never lower a promise.',
  );
  hand.ask('r1', append('x', 'a'));
  talk(hand, 'r1', 1);
  hand.ask('r2', append('x', 'b'));
  talk(hand, 'r2', 2);
  hand.deliverFirst('r2', 'r1', Infinity);
  hand.wake('r2');
  hand.ask('r1', append('x', 'd'));
  hand.wake('r1', 2 * ALONE_MS);
  loseAllOf(hand, 'r1');
  hand.wake('r1', HEARTBEAT_MS);
  talk(hand, 'r1', 1);
  talk(hand, 'r2', 2);
  talk(hand, 'r1', 1);
  goOnWithoutOwner(hand);
}

const ranges = labTest<ReplicatedLog>({
  id: 'E47',
  title: 'a revocation respects the votes and promises in later slots of the same owner',
  reading,
  guide: 'First make E39 pass.',
  run: async (subject) => {
    await expectAnAnswer(turnCluster(subject));
    votesInLaterSlots(subject);
    promisesInLaterSlots(subject, {});
    promisesInLaterSlots(subject, { turns: MANY_TURNS });
    promisesInLaterSlots(subject, { restarts: true });
    higherPromiseInALaterSlot(subject);
  },
});

const ONE_BALLOT =
  'In this scene r1 and r5 vote for a command in ballot 0, and r3 and r4 in a later one. A no-op of r2 lies between the two ballots, and wins. If you learn a value from promises, or from votes that go to all replicas, count only the votes of one ballot together.';

const scatteredVotes = labTest<ReplicatedLog>({
  id: 'E48',
  title: 'a command that a majority has voted for in different ballots may still lose',
  reading,
  guide: 'First make E39 pass.',
  run: async (subject) => {
    await expectAnAnswer(turnCluster(subject));
    const hand = replicasByHand(subject, 5, ONE_BALLOT);
    hand.ask('r1', append('x', 'a'));
    hand.roundTrip('r1', 'r5');
    hand.ask('r2', append('x', 'b'));
    talk(hand, 'r2', 2);
    hand.wake('r2');
    hand.roundTrip('r2', 'r3', 'r4');
    hand.wake('r3');
    hand.roundTrip('r3', 'r4', 'r5');
    hand.roundTrip('r3', 'r4');
    // r3 and r4 hear of the old vote of r5: first from its own message, then from a promise.
    for (const listener of ['r3', 'r4']) hand.deliverFirst('r5', listener, Infinity);
    hand.wake('r3');
    loseAllOf(hand, 'r3');
    hand.wake('r3');
    hand.roundTrip('r3', 'r4', 'r5');
    for (let ballot = 0; ballot < 2; ballot++) {
      hand.wake('r2');
      talk(hand, 'r2', 2, ['r1', 'r5']);
    }
  },
});

/** A mistake in a range shows as a misstep in one slot. So the advice of the scene stays. */
const misstepInTheScene: Explainer<ReplicatedLog> = (cluster, violation, test) => {
  const found = firstSlotMisstep(cluster, violation, test);
  if (found === undefined || violation.advice === undefined) return found;
  return { ...found, advice: `${found.advice} About this scene: ${violation.advice}` };
};

export const revocationShortcuts: readonly LabTest[] = [ranges, scatteredVotes].map((test) =>
  explainedTest(test, beforeTheScene, misstepInTheScene),
);
