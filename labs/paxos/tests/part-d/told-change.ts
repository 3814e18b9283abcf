// Part D: a leader does not choose a change itself. Another replica tells it that the change is chosen.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { append } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { MembersByHand } from './members-by-hand.ts';
import { nodesWith, SPARE } from './nodes.ts';

const nodes = nodesWith({ clients: 4 });
const invariants = lawsWith(
  'In this scene r3 leads the old members, and r5 tells it of the change. A leader needs new promises after each change that it applies: also after one that it hears of, and after one that other chosen slots follow.',
);

function beatWithSpares(hand: MembersByHand): void {
  for (let beats = 0; beats < 3; beats++) {
    hand.wake('r1', HEARTBEAT_MS);
    hand.roundTrip('r1', ...SPARE);
  }
}

export function toldOfAChange(subject: Subject<ReplicatedLog>): void {
  for (const isFollowed of [false, true]) {
    const hand = new MembersByHand(
      subject.cluster({ nodes, invariants, network: { delayMs: 5 }, isByHand: true }),
    );
    // r1 and r2 choose the change. r4 and r5 learn that, and r2 does not.
    hand.wake('r1');
    hand.roundTrip('r1', 'r2');
    hand.askOnce('c1', 'r1', { kind: 'members', replicas: ['r1', ...SPARE] });
    hand.roundTrip('r1', 'r2');
    beatWithSpares(hand);
    if (isFollowed) {
      hand.askOnce('c2', 'r1', append('x', 'a'));
      beatWithSpares(hand);
    }
    // r1 and r4 choose b, and only r1 knows that.
    hand.askOnce('c3', 'r1', append('x', 'b'));
    hand.roundTrip('r1', 'r4');
    // r3 leads r2, and meets r5 before r2 has voted.
    hand.wake('r3', 2 * ALONE_MS);
    hand.lose('r3', 'r5');
    hand.roundTrip('r3', 'r2');
    for (let beats = 0; beats < 2; beats++) {
      hand.roundTrip('r3', 'r5');
      hand.wake('r3', HEARTBEAT_MS);
    }
    hand.lose('r3', 'r4');
    hand.askOnce('c4', 'r3', append('x', 'c'));
    hand.roundTrip('r3', ...SPARE);
  }
}
