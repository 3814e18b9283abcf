// Part B: a new leader finds a command that has taken effect already, that a majority names, that has a close rival, or that waits behind a hole.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append, get, logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { lead, propose } from './hand-steps.ts';

const ALL = Infinity;

function testByHand(
  about: { readonly id: string; readonly title: string; readonly guide: string },
  replicas: number,
  scene: (begin: () => ByHand) => void,
): LabTest {
  const spec = { replicas, clients: 3, invariants: lawsWith(about.guide), isByHand: true };
  return labTest<ReplicatedLog>({
    ...about,
    reading: { work: 'lamport-2001', section: '§3' },
    run: async (subject) => {
      await expectAnAnswer(logCluster(subject));
      scene(() => new ByHand(logCluster(subject, spec)));
    },
  });
}

/** The candidate gets the promises of the voters. The witness hears of the ballot, and the candidate does not hear it. */
function replace(hand: ByHand, candidate: NodeId, voters: NodeId[], witness: NodeId): void {
  for (const other of [...voters, witness]) hand.lose(candidate, other);
  hand.wake(candidate, ALONE_MS);
  hand.deliverFirst(candidate, witness, ALL);
  hand.roundTrip(candidate, ...voters);
}

/** The leader sends its open requests and a heartbeat to the voters, and gets their answers. */
function beat(hand: ByHand, leader: NodeId, ...voters: readonly NodeId[]): void {
  hand.wake(leader, HEARTBEAT_MS);
  hand.roundTrip(leader, ...voters);
}

const olderCopy = testByHand(
  {
    id: 'B93',
    title: 'a replica that skips an old copy still knows the last command of its client',
    guide:
      'In this scene two commands of c1 take effect, and the second is b. Then r1 finds a copy of the first in a later slot, and gets a late request for b. Skip that copy, also if it is a get: the last number and result of its client stay those of b.',
  },
  3,
  (begin) => {
    for (const first of [append('x', 'a'), get('x')]) {
      const hand = begin();
      lead(hand, 'r1', 'r2', 'r3');
      propose(hand, 'c2', 'r1', 'c');
      propose(hand, 'c3', 'r1', 'd');
      hand.askThrough('c1', 'r1', first);
      hand.wake('r1', ROUND_TRIP_MS);
      replace(hand, 'r2', ['r3'], 'r1');
      hand.deliverFirst('c1', 'r2', ALL);
      beat(hand, 'r2', 'r3');
      hand.deliverFirst('r2', 'c1', ALL);
      propose(hand, 'c1', 'r2', 'b');
      hand.roundTrip('r2', 'r3');
      replace(hand, 'r1', ['r3'], 'r2');
      beat(hand, 'r1', 'r3');
      hand.deliverFirst('c1', 'r1', ALL);
      beat(hand, 'r1', 'r3');
    }
  },
);

const appliedCommand = testByHand(
  {
    id: 'B94',
    title: 'a new leader proposes a command that a promise names, also if it has applied a copy',
    guide:
      'In this scene a is chosen for two slots. r2 has applied the first one when it leads again, and a promise names a for the second. Propose a there, and no command that does nothing: a slot has one value. Skip a copy only when you apply it.',
  },
  3,
  (begin) => {
    const hand = begin();
    lead(hand, 'r1', 'r2', 'r3');
    propose(hand, 'c2', 'r1', 'b');
    propose(hand, 'c1', 'r1', 'a');
    replace(hand, 'r2', ['r3'], 'r1');
    hand.deliverFirst('c1', 'r2', ALL);
    beat(hand, 'r2', 'r3');
    replace(hand, 'r1', ['r3'], 'r2');
    beat(hand, 'r1', 'r3');
    replace(hand, 'r2', ['r3'], 'r1');
    beat(hand, 'r2', 'r3');
  },
);

const namedByAMajority = testByHand(
  {
    id: 'B95',
    title: 'a command that a majority has accepted in different ballots is not chosen',
    guide:
      'In this scene r1 and r2 accept a, r5 accepts b in a higher ballot, and r3 accepts a in a still higher one. Then r1 leads again, and three of five promises name a. It is not chosen: their ballots differ, and r5 can still get b chosen with r2 and r4. Propose a again, and count only the votes of your own ballot.',
  },
  5,
  (begin) => {
    const hand = begin();
    lead(hand, 'r1', 'r2', 'r3', 'r4', 'r5');
    propose(hand, 'c1', 'r1', 'a');
    hand.roundTrip('r1', 'r2');
    lead(hand, 'r5', 'r3', 'r4');
    propose(hand, 'c2', 'r5', 'b');
    replace(hand, 'r3', ['r1', 'r2'], 'r4');
    // A leader may collect its proposals before it votes for them.
    hand.wake('r3', HEARTBEAT_MS);
    replace(hand, 'r1', ['r2', 'r3'], 'r5');
    replace(hand, 'r5', ['r2', 'r4'], 'r3');
    beat(hand, 'r5', 'r2', 'r4');
  },
);

const closeBallots = testByHand(
  {
    id: 'B96',
    title: 'of two ballots that began at once, the vote of the higher one counts',
    guide:
      'In this scene r1 and r2 begin their first ballots at once. One alone accepts a, and the other gets b chosen with r3. Then the promises name both. Compare whole ballots: if a ballot is a round and a replica, the replica decides between equal rounds.',
  },
  3,
  (begin) => {
    // Either replica may have the higher ballot, and either vote may come first.
    for (const [lower, higher] of [
      ['r1', 'r2'],
      ['r2', 'r1'],
    ] as const) {
      for (const [candidate, voter] of [
        [lower, 'r3'],
        ['r3', lower],
      ] as const) {
        const hand = begin();
        hand.wakeUntilSent(lower);
        hand.wakeUntilSent(higher);
        hand.roundTrip(lower, 'r3');
        hand.roundTrip(higher, 'r3');
        // The loser hears of the higher ballot, and not of b.
        propose(hand, 'c1', lower, 'a');
        hand.deliverFirst(higher, lower, 1);
        propose(hand, 'c2', higher, 'b');
        hand.roundTrip(higher, 'r3');
        replace(hand, candidate, [voter], higher);
        beat(hand, candidate, voter);
      }
    }
  },
);

const behindAHole = testByHand(
  {
    id: 'B98',
    title: 'a command that is chosen behind a hole keeps its slot when the leader changes',
    guide:
      'In this scene r1 gets b chosen with r2, while the slot before it is open. Then r1 or r3 leads without r2, so only r1 knows b. A promise also names the slots that its replica knows to be chosen and has not applied, after a restart too. A new leader puts new commands behind all of them.',
  },
  3,
  (begin) => {
    for (const restarts of [false, true]) {
      for (const [candidate, voter] of [
        ['r3', 'r1'],
        ['r1', 'r3'],
      ] as const) {
        const hand = begin();
        lead(hand, 'r1', 'r2', 'r3');
        propose(hand, 'c1', 'r1', 'a');
        hand.lose('r1', 'r2');
        propose(hand, 'c2', 'r1', 'b');
        // A later message may repeat a.
        hand.deliverFirst('r1', 'r2', 1);
        hand.deliverFirst('r2', 'r1', ALL);
        hand.lose('r1', 'r3');
        if (restarts) hand.restart('r1');
        // This ballot ends the lead of r1, and r3 does not get its answer.
        if (candidate === 'r1') replace(hand, 'r3', [], 'r1');
        replace(hand, candidate, [voter], 'r2');
        propose(hand, 'c3', candidate, 'c');
        beat(hand, candidate, voter);
      }
    }
  },
);

export const foundCommands: readonly LabTest[] = [
  olderCopy,
  appliedCommand,
  namedByAMajority,
  closeBallots,
  behindAHole,
];
