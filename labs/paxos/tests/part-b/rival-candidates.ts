// Part B: the duel of §2.4, between replicas that learn of each other only from refusals.

import { explainedTest, labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { LEADER_TIMEOUT_MAX_MS, ROUND_TRIP_MS } from '../../given.ts';
import { earlyClaim } from '../causes/early-claim.ts';
import { appliersOf, getDone, logCluster, type LogCluster, put, told } from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { runAtMost } from '../steering.ts';

/** Each replica needs both of its neighbours. The far one is close to its rival, and has promised that one first. */
const RING = [
  ['r1', 'r2', 1],
  ['r2', 'r3', ROUND_TRIP_MS / 2],
  ['r3', 'r4', 1],
  ['r4', 'r1', ROUND_TRIP_MS / 2],
] as const;

/** The two seconds of B11, with room for the hold and for one more election. */
const DUEL_MS = 3000;

/** In that time, a duel takes over 4000 messages. Replicas that wait between their ballots send about 500. */
const DUEL_MESSAGES = 3000;

/** In the ring, right leaders keep replacing each other. A client that tries the replicas in turn may miss many. */
const WITHIN_MS = 30_000;

/** Not every hold starts a duel. */
const HOLDS = 5;

function formRing(cluster: LogCluster): void {
  for (const [one, next, delayMs] of RING) {
    cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: one, to: next, delayMs });
    cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: next, to: one, delayMs });
  }
  cluster.cutOneWay('r1', 'r3');
  cluster.cutOneWay('r3', 'r1');
  cluster.cutOneWay('r2', 'r4');
  cluster.cutOneWay('r4', 'r2');
}

const inARing = labTest<ReplicatedLog>({
  id: 'B68',
  title: 'two replicas that cannot hear each other do not overtake each other for ever',
  reading: { work: 'lamport-2001', section: '§2.4' },
  guide:
    'First make B11 pass. A refused replica waits for a leader again, for a random time. If it prepares a higher ballot at once, so does its rival, and neither gets a majority.',
  run: async (subject) => {
    const cluster = logCluster(subject, { replicas: 4, invariants: logLaws });
    await getDone(cluster, 'c1', put('x', 0));
    formRing(cluster);
    const links = RING.flatMap(([one, next]): [NodeId, NodeId][] => [
      [one, next],
      [next, one],
    ]);
    for (let number = 1; number <= HOLDS; number++) {
      // The followers hear no heartbeat and prepare ballots, which then arrive together.
      cluster.inject({ kind: 'hold', atMs: cluster.nowMs, forMs: LEADER_TIMEOUT_MAX_MS, links });
      const command = put('x', number);
      const asked = cluster.request('c1', command);
      const isApplied = (): boolean => appliersOf(cluster, command).size > 0;
      await runAtMost(cluster, DUEL_MS, () => asked.answered);
      const messages = cluster.sent(({ atMs }) => atMs >= asked.invokedAtMs).length;
      const isDuel = !isApplied() && messages > DUEL_MESSAGES;
      if (!isDuel) await runAtMost(cluster, WITHIN_MS - DUEL_MS, () => asked.answered);
      cluster.expect(
        asked.answered,
        `r1 and r3 cannot hear each other, nor can r2 and r4. Each reaches a majority, but ${isApplied() ? 'c1 has not answered' : 'none has applied'} ${told(command)} after ${isDuel ? DUEL_MS : WITHIN_MS} ms`,
        asked,
        isApplied()
          ? 'The leader may change before it answers. Let the client try the replicas in turn, and answer a copy of a command with its stored result.'
          : undefined,
      );
    }
  },
});

/** With four replicas, the scene also fails code that takes half of them for a majority. */
export const rivalCandidates: LabTest = explainedTest(inARing, earlyClaim);
