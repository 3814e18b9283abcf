// Part B: an old leader learns the value that a higher ballot has chosen, and clients go on sending it commands.

import { explainedTest, labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { vouchedAfterAnotherValue } from '../causes/outvoted-leader.ts';
import { append, logCluster, type LogCluster, told } from '../log-cluster.ts';
import { lawsWith } from '../steering.ts';
import { propose } from './hand-steps.ts';
import { MOST_MESSAGES, outvote } from './outvote.ts';

const A = append('x', 'a');

/** The steps of the command a, before and after r1 hears of b. */
const SCENES = [
  {
    advice:
      'In this scene r1 proposes a, learns that r3 got b chosen for that slot, and then gets another command. A leader must not take its own proposal for the chosen value.',
    before: (hand: ByHand): void => {
      propose(hand, 'c1', 'r1', 'a');
      hand.roundTrip('r1', 'r2');
    },
    after: (): void => {},
  },
  {
    advice:
      'In this scene r1 gets a. Before its next timer fires, it learns that r3 got b chosen. A command that you have only collected must not go into a slot that is chosen by now.',
    before: (hand: ByHand): void => hand.askThrough('c1', 'r1', A),
    after: (hand: ByHand): void => hand.wake('r1', ROUND_TRIP_MS),
  },
  {
    advice:
      'In this scene r1 learns that r3 got b chosen for a slot that r1 has not used. Then it gets a. A new command must not go into a slot that is chosen.',
    before: (): void => {},
    after: (hand: ByHand): void => propose(hand, 'c1', 'r1', 'a'),
  },
];

/** The result of an append ends with its own text. */
function expectNoForeignResult(cluster: LogCluster): void {
  const asked = cluster.operations.find(({ node }) => node === 'c1');
  const result = asked?.response?.result;
  cluster.expect(
    result === undefined || result.endsWith('a'),
    `c1 was asked for ${told(A)} and answered '${result}'. r1 had got that command, and r3 got ${told(append('x', 'b'))} chosen instead`,
    asked,
    'A slot may get another command than the leader proposed for it. Answer the client that the chosen command names, not the client that waits for that slot.',
  );
}

const outvoted = labTest<ReplicatedLog>({
  id: 'B99',
  title: 'a leader that learns the value of a higher ballot does not call its own command chosen',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: 'First make B71 pass.',
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    for (const { advice, before, after } of SCENES) {
      const spec = { replicas: 5, clients: 3, invariants: lawsWith(advice), isByHand: true };
      for (let fromLast = 1; fromLast <= MOST_MESSAGES; fromLast++) {
        const cluster = logCluster(subject, spec);
        const hand = new ByHand(cluster);
        hand.wakeUntilSent('r1');
        hand.roundTrip('r1', 'r2', 'r4');
        before(hand);
        outvote(cluster, hand, fromLast);
        after(hand);
        hand.roundTrip('r1', 'r2');
        // The next request to accept or the next heartbeat may say how far the log is chosen.
        propose(hand, 'c3', 'r1', 'c');
        hand.wake('r1', HEARTBEAT_MS);
        hand.roundTrip('r1', 'r2');
        hand.deliverFirst('r1', 'c1', Infinity);
        expectNoForeignResult(cluster);
      }
    }
  },
});

export const outvotedLeader: LabTest = explainedTest(outvoted, vouchedAfterAnotherValue);
