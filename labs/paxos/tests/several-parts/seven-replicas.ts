// Parts B and E: the last replicas of a large cluster matter as much as the first.

import { explainedTest, labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import { whoIsBehind } from '../causes/log-stalls.ts';
import { deletedTooEarly } from '../causes/lost-slots.ts';
import { onlyStores } from '../causes/only-stores.ts';
import {
  ANSWER_WITHIN_MS,
  appliersOf,
  cutOff,
  except,
  getDone,
  type LogCluster,
  logCluster,
  put,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { expectToCatchUp } from '../part-b/catching-up.ts';
import { ALONE_MS } from '../steering.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';
import { rivalLeaders } from './eleven-ballots.ts';

const COMMAND = put('x', 'a');

/** This leaves room for a heartbeat that is a little late. */
const PERIOD_MS = 2 * HEARTBEAT_MS;

/** No output names the leader, so any replica may be the one that reaches all others in each period. */
async function expectHeartbeats(cluster: LogCluster): Promise<void> {
  await getDone(cluster, 'c1', COMMAND);
  await cluster.runFor(ALONE_MS);
  for (let period = 0; period < 10; period++) {
    const fromMs = cluster.nowMs;
    await cluster.runFor(PERIOD_MS);
    const sent = cluster.sent(({ atMs }) => atMs >= fromMs);
    const missedBy = (one: NodeId) =>
      except(cluster, one, ...sent.filter(({ node }) => node === one).map(({ to }) => to));
    const [best = ''] = except(cluster).toSorted((a, b) => missedBy(a).length - missedBy(b).length);
    cluster.expect(
      missedBy(best).length === 0,
      sent.length === 0
        ? `nothing has failed, but for ${PERIOD_MS} ms no replica sent any message`
        : `nothing has failed, but for ${PERIOD_MS} ms no replica sent a message to all others. ${best} reached the most, and left out ${missedBy(best).join(', ')}`,
      sent.findLast(({ node }) => node === best) ?? cluster.sent().at(-1),
      'The leader lets every replica hear it every HEARTBEAT_MS, however many there are. One that hears nothing tries to replace it.',
    );
  }
}

async function expectLastFourToDo(cluster: LogCluster): Promise<void> {
  const gone = ['r1', 'r2', 'r3'];
  cutOff(cluster, ...gone);
  const asked = cluster.request('c1', COMMAND);
  await cluster.runUntil(() => asked.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: 'c1 answers, since it reaches four of seven replicas',
    cause: () => {
      const tries = cluster.sent(({ node }) => node === 'c1');
      const unasked = except(cluster, ...tries.map(({ to }) => to));
      // A right client may pass over replicas while none leads, and it stays with one that does.
      const recent = cluster.sent(({ atMs }) => atMs > cluster.nowMs - ALONE_MS);
      const countOf = (one: NodeId): number => recent.filter(({ node }) => node === one).length;
      const rest = except(cluster, ...gone);
      const isLeader = (one: NodeId): boolean =>
        rest.every((other) => other === one || countOf(one) > 2 * countOf(other));
      if (!unasked.some(isLeader) && !rest.every((one) => unasked.includes(one))) return undefined;
      return {
        sentence: `c1 has asked none of ${unasked.join(', ')}`,
        at: tries.at(-1),
        advice:
          'A client that hears nothing tries all of replicasOf(this.peers), in turn or at once.',
      };
    },
  });
}

async function expectSlotsKeptForTheLast(cluster: LogCluster): Promise<void> {
  await cluster.runFor(1);
  cluster.crash('r7');
  await getDone(cluster, 'c1', COMMAND);
  await cluster.runFor(ALONE_MS);
  cluster.restart('r7');
  await expectToCatchUp(cluster, 'r7', 'c1');
}

const largeClusters = labTest<ReplicatedLog>({
  id: 'B77',
  title: 'none of seven replicas is left out, and no two of eleven share a ballot',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'First make B1 to B4 and B17 pass. There may be any number of replicas, and any majority is enough.',
  run: async (subject) => {
    for (const scene of [expectHeartbeats, expectLastFourToDo, expectSlotsKeptForTheLast])
      await scene(logCluster(subject, { replicas: 7, invariants: logLaws, maxEvents: 1_000_000 }));
    rivalLeaders(subject);
  },
});

export const sevenWithALeader: LabTest = explainedTest(
  largeClusters,
  onlyStores,
  deletedTooEarly,
  whoIsBehind,
);

export const sevenOwners: LabTest = labTest<ReplicatedLog>({
  id: 'E46',
  title: 'the last of seven replicas catches up',
  reading: COORDINATED,
  guide:
    'First make E4 and E5 pass. Tell all others how far you have applied, and send the rest to each one that is behind, however many replicas there are.',
  run: async (subject) => {
    const cluster = turnCluster(subject, 7);
    cutOff(cluster, 'r7');
    await getDone(cluster, 'r1', COMMAND);
    await cluster.runFor(LEADER_TIMEOUT_MAX_MS);
    cluster.heal();
    const healedAtMs = cluster.nowMs;
    await cluster.runUntil(() => appliersOf(cluster, COMMAND).has('r7'), {
      withinMs: ANSWER_WITHIN_MS,
      what: 'r7 applies the command that it has missed',
      cause: () => {
        const [at] = cluster.delivered(({ from, atMs }) => from === 'r7' && atMs > healedAtMs);
        return at && { sentence: `${at.node} heard from r7 again after the cut`, at };
      },
    });
  },
});
