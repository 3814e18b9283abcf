// Part D: five members become three, and three become five.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { expectAnAnswer } from '../by-hand.ts';
import { append } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { MembersByHand } from './members-by-hand.ts';
import { FIVE, nodesWith } from './nodes.ts';

const NODES = nodesWith({ clients: 4 });
const guide =
  'In this scene r3 gets the promises of r3, r4 and r5, and only r3 of these stays a member. Ask for promises after every change, also after one that adds no member.';

export const fewerMembers: LabTest = labTest<ReplicatedLog>({
  id: 'D24',
  title: 'a leader needs new promises after a change that only removes members',
  reading: { work: 'lamport-2001', section: '§3' },
  guide,
  run: async (subject) => {
    const invariants = lawsWith(guide);
    await expectAnAnswer(subject.cluster({ nodes: NODES, network: { delayMs: 5 } }));
    const hand = new MembersByHand(
      subject.cluster({ nodes: NODES, invariants, network: { delayMs: 5 }, isByHand: true }),
    );
    const others = FIVE.slice(1);
    hand.wake('r1');
    hand.roundTrip('r1', ...others);
    hand.askOnce('c1', 'r1', { kind: 'members', replicas: FIVE });
    hand.roundTrip('r1', ...others);
    hand.wake('r1', HEARTBEAT_MS);
    hand.roundTrip('r1', ...others);
    // r4 and r5 vote for their removal. Then r1 and r2 choose b, and only r1 knows that.
    hand.askOnce('c2', 'r1', { kind: 'members', replicas: ['r1', 'r2', 'r3'] });
    hand.roundTrip('r1', 'r4', 'r5');
    hand.wake('r1', HEARTBEAT_MS);
    hand.roundTrip('r1', 'r2');
    hand.askOnce('c3', 'r1', append('x', 'b'));
    hand.roundTrip('r1', 'r2');
    // r3 leads r4 and r5, has the change chosen again, and meets r2.
    hand.wake('r3', ALONE_MS);
    hand.roundTrip('r3', 'r4', 'r5');
    hand.roundTrip('r3', 'r4', 'r5');
    hand.askOnce('c4', 'r3', append('x', 'c'));
    hand.roundTrip('r3', 'r2');
  },
});

const AFTER_GROWTH =
  'In this scene r3 gets the promises of r2 and r3, which are no majority of the five new members. Ask for promises after every change, also after one that removes no member.';

const TWO_PROMISES =
  'In this scene r3 asks for promises after the change, and only r2 answers. Two are a majority of the first members, and none of five. Compare with a majority of the present members, in phase 1 as in phase 2.';

/** All five replicas are members, and three of them have chosen b. r3 leads r2, and has had the change chosen again. */
function twoOfFive(subject: Subject<ReplicatedLog>, advice: string): MembersByHand {
  const invariants = lawsWith(advice);
  const hand = new MembersByHand(
    subject.cluster({ nodes: NODES, invariants, network: { delayMs: 5 }, isByHand: true }),
  );
  // r1 and r2 choose the change. Then r1, r4 and r5 choose b, and only r1 knows that.
  hand.wake('r1');
  hand.roundTrip('r1', 'r2');
  hand.askOnce('c1', 'r1', { kind: 'members', replicas: FIVE });
  hand.roundTrip('r1', 'r2');
  hand.wake('r1', HEARTBEAT_MS);
  hand.roundTrip('r1', 'r4', 'r5');
  hand.askOnce('c2', 'r1', append('x', 'b'));
  hand.roundTrip('r1', 'r4', 'r5');
  hand.wake('r3', ALONE_MS);
  hand.roundTrip('r3', 'r2');
  hand.roundTrip('r3', 'r2');
  return hand;
}

/** r3 is asked for c, and reaches r4 with nothing but its proposal. */
function meetAVoter(hand: MembersByHand): void {
  hand.lose('r3', 'r4');
  hand.askOnce('c3', 'r3', append('x', 'c'));
  hand.roundTrip('r3', 'r2', 'r4');
}

export const moreMembers: LabTest = labTest<ReplicatedLog>({
  id: 'D27',
  title: 'a leader needs new promises after a change that only adds members',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: AFTER_GROWTH,
  run: async (subject) => {
    await expectAnAnswer(subject.cluster({ nodes: NODES, network: { delayMs: 5 } }));
    meetAVoter(twoOfFive(subject, AFTER_GROWTH));
    const renewed = twoOfFive(subject, TWO_PROMISES);
    renewed.wake('r3', HEARTBEAT_MS);
    renewed.roundTrip('r3', 'r2');
    meetAVoter(renewed);
  },
});
