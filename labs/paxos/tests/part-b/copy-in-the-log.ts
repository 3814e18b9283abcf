// Part B: the log holds a command twice, and replicas apply it in one go after a restart.

import { explainedTest, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import { ByHand } from '../by-hand.ts';
import { wrongAnswer } from '../causes/wrong-results.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  type Asked,
  doneWith,
  except,
  getDone,
  lastHeardBy,
  logCluster,
  type LogCluster,
  restart,
  told,
} from '../log-cluster.ts';
import { expectLinearizable, logLaws } from '../log-laws.ts';
import { ALONE_MS, connectOnly, favour, runAtMost } from '../steering.ts';
import { valueText } from '../vote-count.ts';
import { lead, propose } from './hand-steps.ts';
import { holdersOf } from './sent-stores.ts';

const STEP_MS = 4 * HEARTBEAT_MS;

/** Names the slots of a command, if it is chosen for several. */
function toldCopies(cluster: LogCluster, { request }: Asked): string {
  const chosen = cluster
    .outputs('chosen')
    .filter(({ data }) => valueText(data.command) === told(request));
  const slots = [...new Set(chosen.map(({ data }) => data.slot))];
  return slots.length < 2
    ? ''
    : `. ${told(request)} is chosen for the slots ${slots.join(' and ')}`;
}

/** The replica says how far it is, and crashes. The others may then delete the slot of the copy. */
async function restartBehindTheCopy(
  cluster: LogCluster,
  replica: NodeId,
  copied: Asked,
): Promise<void> {
  const since = cluster.acts.length;
  await runAtMost(cluster, 2 * HEARTBEAT_MS, () =>
    cluster.acts.slice(since).some(({ kind, node }) => kind === 'sent' && node === replica),
  );
  cluster.crash(replica);
  await cluster.runFor(STEP_MS);
  cluster.restart(replica);
  const next = append('x', 'next');
  await getDone(cluster, 'c2', next);
  const hasIt = (): boolean => holdersOf(cluster, next).has(replica);
  for (let ms = 0; ms < ANSWER_WITHIN_MS && !hasIt(); ms += STEP_MS) await cluster.runFor(STEP_MS);
  cluster.expect(
    hasIt(),
    `${replica} caught up, and restarted. It has not applied the next command, ${told(next)}, within ${ANSWER_WITHIN_MS} ms${toldCopies(cluster, copied)}`,
    cluster.acts.findLast(({ kind }) => kind === 'crashed'),
    `First make B25 pass. Then look how far ${replica} is after its restart. A copy changes no store, but it fills a slot. Save that slot before you say that you have it: the others may delete it then.`,
  );
}

/** The log holds a, b and a copy of a. The client of a hears only the leader that leaves out the copy. */
function answerAtTheCopy(subject: Subject<ReplicatedLog>): void {
  const cluster = logCluster(subject, { clients: 4, invariants: logLaws, isByHand: true });
  const hand = new ByHand(cluster);
  lead(hand, 'r1', 'r2', 'r3');
  // r1 alone accepts three commands, and a is the last.
  propose(hand, 'c3', 'r1', 'c');
  propose(hand, 'c4', 'r1', 'd');
  propose(hand, 'c1', 'r1', 'a');
  hand.lose('r1', 'r3');
  lead(hand, 'r2', 'r3');
  hand.deliverFirst('c1', 'r2', 1);
  propose(hand, 'c2', 'r2', 'b');
  hand.roundTrip('r2', 'r3');
  hand.deliverFirst('r2', 'r1', 1);
  hand.wake('r1', 3 * ALONE_MS);
  hand.roundTrip('r1', 'r3');
  hand.roundTrip('r1', 'r3');
  hand.deliverInReverse('r1', 'c1');
  expectLinearizable(cluster);
}

const behindACopy = labTest<ReplicatedLog>({
  id: 'B88',
  title: 'a copy of a command in the log does not hold up the slots behind it',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'First make B25 pass. In this scene two leaders give x ← x + b a slot each. Apply all chosen slots in one loop, and go on when you leave out a copy: no later message may come to make you look again.',
  run: async (subject) => {
    const cluster = logCluster(subject, { clients: 2, invariants: logLaws });
    for (const client of ['c1', 'c2']) await getDone(cluster, client, append('x', client));
    const first = lastHeardBy(cluster, 'c2');
    const [second = '', third = ''] = except(cluster, first);
    // Only the first leader accepts a and b. The others choose b for the slot of a.
    connectOnly(cluster, first, 'c1', 'c2');
    cluster.request('c1', append('x', 'a'));
    const asked = cluster.request('c2', append('x', 'b'), { atMs: cluster.nowMs + 1 });
    await cluster.runFor(ROUND_TRIP_MS);
    cluster.crash(first);
    connectOnly(cluster, second, third, 'c2');
    await doneWith(cluster, asked);
    // All apply b and delete its slot for good. So the third replica has no reason to save its store when it returns.
    connectOnly(cluster, first, second, third, 'c2');
    cluster.restart(first);
    await cluster.runFor(STEP_MS + HEARTBEAT_MS);
    cluster.crash(third, { disk: 'kept' });
    // The next ballot finds b in the following slot, too.
    await restart(cluster, first, second);
    const last = append('x', 'behind');
    await getDone(cluster, 'c2', last);
    await cluster.runFor(2 * HEARTBEAT_MS);
    await restart(cluster, first);
    await favour(cluster, first, [second]);
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.restart(third);
    const hasCaughtUp = (): boolean => holdersOf(cluster, last).has(third);
    // The steps are short at first, so that the replica can crash before the others delete its slots.
    for (let ms = 0, stepMs = 0; ms < ANSWER_WITHIN_MS && !hasCaughtUp(); ms += stepMs) {
      stepMs = ms < STEP_MS ? ROUND_TRIP_MS / 4 : STEP_MS;
      await cluster.runFor(stepMs);
    }
    cluster.expect(
      hasCaughtUp(),
      `${told(last)} was chosen while ${third} was down, and then ${first} and ${second} restarted. ${third} has not applied it within ${ANSWER_WITHIN_MS} ms${toldCopies(cluster, asked)}`,
      cluster.operations.at(-1),
    );
    await restartBehindTheCopy(cluster, third, asked);
    answerAtTheCopy(subject);
  },
});

/** A client that takes a late reply for the next one never gets the last command chosen. */
export const copyInTheLog: LabTest = explainedTest(behindACopy, wrongAnswer);
