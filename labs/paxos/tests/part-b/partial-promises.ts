// Part B: a replica may answer a candidate with several messages, and only some of them may arrive.

import { explainedTest, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId, PendingDescription } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { beforeTheScene } from '../causes/guides.ts';
import { append, type LogCluster, logCluster, put } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';

/** More than the usual limits of a message: 64 and 100. */
const MANY = 104;

/** The handout lets a leader collect commands for this time. */
const BATCH_MS = 7;

const CHOSEN_WINS =
  'In this scene r1 has an old vote for a slot, and r3 knows that another value is chosen there. If r3 answers the new ballot of r1 with several messages, only the later ones arrive. So the promise itself has to name the chosen value, and that value beats every vote.';

const ALL_PIECES = `In this scene r1 has missed over ${MANY} slots. If a replica answers its ballot with several messages, the first half is lost and the second arrives twice. A promise in pieces counts only when you have each piece: neither the last piece nor the number of arrivals shows that.`;

const NO_GAP = `In this scene r1 has missed over ${MANY} slots. If a replica answers its ballot with several messages, only the first and the last arrive. Number the pieces of a promise, and count it only when no number is missing.`;

/** Chooses the replies of a voter that arrive. The link has doubled each of them. */
type Arrivals = (replies: readonly PendingDescription[]) => readonly PendingDescription[];

const secondHalf: Arrivals = (replies) => replies.slice(Math.floor(replies.length / 2));
const bothEnds: Arrivals = (replies) =>
  replies.filter((_, at) => at === 0 || at === replies.length - 1);

interface Scene {
  /** The number of commands that r1 misses after the slot of its old vote. */
  readonly further: number;
  readonly advice: string;
  readonly arrivals?: Arrivals;
  readonly Hand?: typeof ByHand;
}

/** Gives each replica time for a timer that syncs its writes and then sends its replies. */
class WithSyncs extends ByHand {
  override roundTrip(caller: NodeId, ...callees: readonly NodeId[]): void {
    for (const callee of callees) {
      this.lose(callee, caller);
      this.deliverFirst(caller, callee, Infinity);
    }
    for (const callee of callees) this.deliverFirst(callee, caller, Infinity);
  }

  override deliverFirst(sender: NodeId, receiver: NodeId, count: number): void {
    super.deliverFirst(sender, receiver, count);
    if (receiver.startsWith('r')) this.wake(receiver, BATCH_MS);
  }
}

function hearSome(cluster: LogCluster, hand: ByHand, voter: NodeId, arrivals: Arrivals): void {
  const before = cluster.eventCount;
  hand.deliverFirst('r1', voter, Infinity);
  const replies = cluster
    .pending()
    .filter(({ from, node, cause }) => from === voter && node === 'r1' && cause > before);
  for (const reply of arrivals(replies)) cluster.take(reply);
}

function leadAfterMissing(
  subject: Subject<ReplicatedLog>,
  { further, advice, arrivals = secondHalf, Hand = ByHand }: Scene,
): void {
  const spec = { replicas: 5, clients: 2, invariants: lawsWith(advice), isByHand: true };
  const cluster = logCluster(subject, spec);
  for (const from of ['r3', 'r5'])
    cluster.inject({ kind: 'link', atMs: 0, from, to: 'r1', duplicateProbability: 1 });
  const hand = new Hand(cluster);
  hand.wakeUntilSent('r1');
  hand.roundTrip('r1', 'r2', 'r4');
  hand.askThrough('c1', 'r1', append('x', 'a'));
  hand.wake('r1', BATCH_MS);
  hand.wakeUntilSent('r2');
  hand.roundTrip('r2', 'r3', 'r4');
  hand.askThrough('c2', 'r2', append('x', 'b'));
  hand.wake('r2', BATCH_MS);
  hand.roundTrip('r2', 'r3', 'r4');
  // r4 and r5 do not hear that b is chosen, so they accept another value in a higher ballot.
  hand.lose('r2', 'r5');
  // The cut keeps the list of waiting messages short, which each step reads.
  cluster.partition(['r2'], ['r1', 'r4']);
  for (let at = 0; at < further; at++) {
    hand.deliverFirst('r2', 'c2', Infinity);
    hand.ask('c2', put('y', at));
    hand.deliverFirst('c2', 'r2', Infinity);
    hand.wake('r2', BATCH_MS);
    hand.roundTrip('r2', 'r3', 'r5');
  }
  hand.wakeUntilSent('r2');
  hand.roundTrip('r2', 'r3');
  hand.restart('r1');
  hand.wake('r1', ALONE_MS);
  for (const voter of ['r3', 'r5']) hand.lose('r1', voter);
  hand.wakeUntilSent('r1');
  hand.lose('r1', 'r4');
  for (const voter of ['r3', 'r5']) hearSome(cluster, hand, voter, arrivals);
  hand.wake('r1', BATCH_MS);
  hand.roundTrip('r1', 'r4', 'r5');
}

const halfHeard = labTest<ReplicatedLog>({
  id: 'B80',
  title: 'a candidate that gets only a part of an answer replaces no chosen value',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: 'First make B62 pass.',
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    leadAfterMissing(subject, { further: 0, advice: CHOSEN_WINS });
    leadAfterMissing(subject, { further: MANY, advice: ALL_PIECES });
    leadAfterMissing(subject, { further: 0, advice: CHOSEN_WINS, Hand: WithSyncs });
    leadAfterMissing(subject, { further: MANY, advice: NO_GAP, arrivals: bothEnds });
  },
});

export const partialPromises: LabTest = explainedTest(halfHeard, beforeTheScene);
