// Part D: a new leader finds votes for several slots. Each value waits for the slots before it, and keeps its own slot.

import { invariant, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS, ROUND_TRIP_MS } from '../../given.ts';
import { expectAnAnswer } from '../by-hand.ts';
import { append, told } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { MembersByHand } from './members-by-hand.ts';
import { nodesWith } from './nodes.ts';

const nodes = nodesWith({ clients: 3 });
const network = { delayMs: 5 };
const guide =
  'A new leader keeps the value that its promises name for each slot. It proposes that value when it has applied all slots before it. Behind a change too, a promise counts only for the ballot that it names, and the highest vote wins.';
const waitAdvice =
  'In this scene r3 finds a change in one promise, and a vote for the next slot in another. Such a value waits like a new command: propose it when you have applied all slots before it.';
const higherAdvice =
  'In this scene the promise of r2 names b for the slot behind a change. The new member r5 promises later, and names c in a higher ballot. The highest ballot decides, also between promises from before and after a change.';
const holeAdvice =
  'In this scene r3 finds a change, and a hole behind it. The new members may have filled that hole. A command that does nothing waits like any other: propose it when you have applied all slots before it.';
const overlapAdvice =
  'In this scene the promise of r2 names a change and a vote for the next slot, and r2 and r3 are a majority of the new members, too. A promise counts only together with its votes. If you drop the votes at a change, drop the promises too, and ask again.';
const outsiderAdvice =
  'In this scene r4 promises before r3 knows that r4 is a member, and names a vote behind the change. If you count such a promise after the change, you need its votes, too, also if it came when you led already. Else ask again.';
const lateAdvice =
  'In this scene r4 promises an early ballot of r3, and then votes for b. That promise arrives when r3 has applied the change in a later ballot. Behind a change too, a promise counts only for the ballot that it names.';
const gapAdvice =
  'In this scene r4 hears of the change in slot 2, and has missed slot 1. The old members choose slot 1. So take the new members only when you apply the change, and not when you learn that it is chosen.';
const keepAdvice =
  'In this scene r1 gets a, b and c chosen, and the other replicas do not hear that. Then r2 finds the three votes in its promises. When the turn of a slot comes, propose the value that you found for that slot.';

/** A no-op or a copy in place of a chosen command has no output `applied`. It shows in the result of a later append to the same key. */
const noAppendIsLost = invariant<ReplicatedLog>(
  'a command that one replica has applied takes effect on all replicas',
  (report) => {
    const earlier: { slot: number; result: string; text: string }[] = [];
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'applied') return;
      const { slot, command, result } = act.data;
      if (command.kind !== 'append') return;
      const text = `${act.node} applied ${told(command)} in slot ${slot} with the result '${result}'`;
      const lost = earlier.find((one) => one.slot < slot && !result.startsWith(one.result));
      if (lost !== undefined) report(`${lost.text}, and ${text}, which lacks the earlier command`);
      earlier.push({ slot, result, text });
    };
  },
  { advice: keepAdvice },
);

/** r1 and r3 choose r2, r4 and r5 as members. r4 and r5 learn that, and r2 and r3 do not. */
function afterAChange(
  subject: Subject<ReplicatedLog>,
  invariants: ReturnType<typeof lawsWith>,
): MembersByHand {
  const hand = new MembersByHand(subject.cluster({ nodes, invariants, network, isByHand: true }));
  hand.wake('r1');
  hand.roundTrip('r1', 'r3');
  hand.askOnce('c1', 'r1', { kind: 'members', replicas: ['r2', 'r4', 'r5'] });
  hand.roundTrip('r1', 'r3');
  for (let beats = 0; beats < 3; beats++) {
    hand.wake('r1', HEARTBEAT_MS);
    hand.roundTrip('r1', 'r4', 'r5');
  }
  return hand;
}

/** If r3 asks for several slots at once, the vote for the change comes back last. */
function leadOldMembers(hand: MembersByHand): void {
  hand.wake('r3', 2 * ALONE_MS);
  hand.roundTrip('r3', 'r2');
  hand.deliverFirst('r3', 'r2', Infinity);
  hand.deliverInReverse('r2', 'r3');
}

function behindAChange(subject: Subject<ReplicatedLog>, advice = waitAdvice): MembersByHand {
  const hand = afterAChange(subject, lawsWith(advice));
  // Only r2 votes for b. Then r4 and r5 choose c for its slot.
  hand.lose('r1', 'r2');
  hand.askOnce('c2', 'r1', append('x', 'b'));
  hand.roundTrip('r1', 'r2');
  hand.wake('r4');
  hand.roundTrip('r4', 'r5');
  hand.askOnce('c3', 'r4', append('x', 'c'));
  hand.roundTrip('r4', 'r5');
  leadOldMembers(hand);
  return hand;
}

/** r3 has found b behind the change. Then it reaches r5, which has voted for c and does not know that c is chosen. */
function higherVoteOfANewMember(subject: Subject<ReplicatedLog>): void {
  const hand = behindAChange(subject, higherAdvice);
  hand.lose('r3', 'r5');
  for (const forMs of [HEARTBEAT_MS, HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS]) {
    hand.wake('r3', forMs);
    for (let trips = 0; trips < 3; trips++) hand.roundTrip('r3', 'r2', 'r5');
  }
}

function holeBehindAChange(subject: Subject<ReplicatedLog>): void {
  const hand = afterAChange(subject, [
    ...lawsWith(holeAdvice),
    { ...noAppendIsLost, advice: holeAdvice },
  ]);
  // r4 and r5 choose b. r2 misses that, and votes for c in the next slot.
  hand.askOnce('c2', 'r1', append('x', 'b'));
  hand.roundTrip('r1', 'r4', 'r5');
  hand.lose('r1', 'r2');
  hand.askOnce('c3', 'r1', append('x', 'c'));
  hand.roundTrip('r1', 'r2');
  leadOldMembers(hand);
  hand.lose('r3', 'r4');
  for (let beats = 0; beats < 3; beats++) {
    hand.wake('r3', HEARTBEAT_MS);
    hand.roundTrip('r3', 'r2', 'r4');
  }
  // A candidate that repeats no request asks r4 only in its next ballot.
  hand.wake('r3');
  for (let trips = 0; trips < 3; trips++) hand.roundTrip('r3', 'r2', 'r4');
}

/** The promises that r3 has collected for the old members are also a majority of the new ones. */
function behindAnOverlap(subject: Subject<ReplicatedLog>): void {
  const invariants = [...lawsWith(overlapAdvice), { ...noAppendIsLost, advice: overlapAdvice }];
  const hand = new MembersByHand(subject.cluster({ nodes, invariants, network, isByHand: true }));
  hand.wake('r1');
  hand.roundTrip('r1', 'r2');
  hand.askOnce('c1', 'r1', { kind: 'members', replicas: ['r2', 'r3', 'r4'] });
  hand.roundTrip('r1', 'r2');
  // r2 misses the news of the change. Its old promise and that of r4 may be enough for r1.
  hand.lose('r1', 'r2');
  hand.wake('r1', HEARTBEAT_MS);
  hand.roundTrip('r1', 'r2', 'r4');
  // r2 and r4 choose b, and only r1 knows.
  hand.lose('r1', 'r2');
  hand.askOnce('c2', 'r1', append('x', 'b'));
  hand.roundTrip('r1', 'r2', 'r4');
  hand.wake('r3', 2 * ALONE_MS);
  for (let trips = 0; trips < 2; trips++) hand.roundTrip('r3', 'r2');
  hand.askOnce('c3', 'r3', append('x', 'c'));
  for (let trips = 0; trips < 4; trips++) hand.roundTrip('r3', 'r2');
}

/** The promise of the new member comes while r3 still counts the old ones: before it leads, or after that. */
function behindAnOutsider(subject: Subject<ReplicatedLog>, tripsBefore: 0 | 1): void {
  const invariants = [...lawsWith(outsiderAdvice), { ...noAppendIsLost, advice: outsiderAdvice }];
  const hand = new MembersByHand(subject.cluster({ nodes, invariants, network, isByHand: true }));
  hand.wake('r1');
  hand.roundTrip('r1', 'r2');
  hand.askOnce('c1', 'r1', { kind: 'members', replicas: ['r4'] });
  hand.roundTrip('r1', 'r2');
  // r4 misses the news of the change, and chooses b. Only r1 knows that.
  hand.lose('r1', 'r4');
  hand.wake('r1');
  hand.roundTrip('r1', 'r4');
  hand.lose('r1', 'r4');
  hand.askOnce('c2', 'r1', append('x', 'b'));
  hand.roundTrip('r1', 'r4');
  hand.wake('r3', 2 * ALONE_MS);
  for (let trips = 0; trips < 2; trips++) {
    if (trips === tripsBefore) hand.roundTrip('r3', 'r4');
    hand.roundTrip('r3', 'r2');
  }
  hand.askOnce('c3', 'r3', append('x', 'c'));
  for (let trips = 0; trips < 2; trips++) hand.roundTrip('r3', 'r4');
}

/** The promise of the new member is for an earlier ballot, and older than its vote. */
function latePromiseOfANewMember(subject: Subject<ReplicatedLog>): void {
  const invariants = [...lawsWith(lateAdvice), { ...noAppendIsLost, advice: lateAdvice }];
  const hand = new MembersByHand(subject.cluster({ nodes, invariants, network, isByHand: true }));
  hand.wakeUntilSent('r3');
  hand.deliverFirst('r3', 'r4', Infinity);
  hand.wake('r1', ALONE_MS);
  hand.roundTrip('r1', 'r2');
  hand.askOnce('c1', 'r1', { kind: 'members', replicas: ['r4'] });
  hand.roundTrip('r1', 'r2');
  // r4 misses the news of the change, and chooses b. Only r1 knows that.
  hand.lose('r1', 'r4');
  hand.wake('r1');
  hand.roundTrip('r1', 'r4');
  hand.lose('r1', 'r4');
  hand.askOnce('c2', 'r1', append('x', 'b'));
  hand.roundTrip('r1', 'r4');
  hand.wake('r3', 3 * ALONE_MS);
  for (let trips = 0; trips < 2; trips++) hand.roundTrip('r3', 'r2');
  // A leader may begin a new ballot for the new members.
  hand.wake('r3', ROUND_TRIP_MS);
  hand.lose('r3', 'r4');
  hand.deliverFirst('r4', 'r3', 1);
  hand.askOnce('c3', 'r3', append('x', 'c'));
  hand.roundTrip('r3', 'r4');
}

function changeBehindAHole(subject: Subject<ReplicatedLog>): void {
  const invariants = [...lawsWith(gapAdvice), { ...noAppendIsLost, advice: gapAdvice }];
  const hand = new MembersByHand(subject.cluster({ nodes, invariants, network, isByHand: true }));
  hand.wake('r1');
  hand.roundTrip('r1', 'r2');
  hand.askOnce('c1', 'r1', append('x', 'a'));
  hand.roundTrip('r1', 'r2');
  // r4 misses a, and hears that it is the only member from slot 3 on.
  hand.lose('r1', 'r4');
  hand.askOnce('c2', 'r1', { kind: 'members', replicas: ['r4'] });
  hand.roundTrip('r1', 'r2');
  hand.deliverFirst('r1', 'r4', Infinity);
  hand.wake('r4');
  hand.askOnce('c3', 'r4', append('x', 'b'));
}

function behindCommands(subject: Subject<ReplicatedLog>): void {
  const invariants = [...lawsWith(keepAdvice), noAppendIsLost];
  const hand = new MembersByHand(
    subject.cluster({
      nodes: nodesWith({ clients: 5 }),
      invariants,
      network,
      isByHand: true,
    }),
  );
  hand.wake('r1');
  hand.roundTrip('r1', 'r2', 'r3');
  // r2 and r3 vote in turn, so the next leader needs both promises. The news of each choice is lost.
  for (const [client, value, voter] of [
    ['c1', 'a', 'r3'],
    ['c2', 'b', 'r2'],
    ['c3', 'c', 'r3'],
  ] as const) {
    hand.lose('r1', voter);
    hand.askOnce(client, 'r1', append('x', value));
    hand.roundTrip('r1', voter);
  }
  hand.wake('r2');
  hand.roundTrip('r2', 'r3');
  // d arrives while the found values wait, and e after them.
  for (const [client, value] of [
    ['c4', 'd'],
    ['c5', 'e'],
  ] as const) {
    hand.askOnce(client, 'r2', append('x', value));
    for (let trips = 0; trips < 5; trips++) hand.roundTrip('r2', 'r3');
  }
}

export const foundBehind: LabTest = labTest<ReplicatedLog>({
  id: 'D25',
  title: 'a value from a promise waits for the slots before it, and keeps its slot',
  reading: { work: 'lamport-2001', section: '§3' },
  guide,
  run: async (subject) => {
    await expectAnAnswer(subject.cluster({ nodes, network }));
    behindAChange(subject);
    behindCommands(subject);
    holeBehindAChange(subject);
    behindAnOverlap(subject);
    behindAnOutsider(subject, 0);
    behindAnOutsider(subject, 1);
    changeBehindAHole(subject);
    higherVoteOfANewMember(subject);
    latePromiseOfANewMember(subject);
  },
});
