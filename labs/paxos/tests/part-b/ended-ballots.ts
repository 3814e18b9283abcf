// Part B: a leader's ballot ends, by a higher ballot or by a crash.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import {
  append,
  appliersOf,
  doneWith,
  except,
  getDone,
  type LogCluster,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { connectOnly, favour, finish, lawsWith, runAtMost } from '../steering.ts';

/** Three replicas, of which this one is likely to lead r2. The third has been down from the start. */
async function ledBy(
  subject: Subject<ReplicatedLog>,
  leader: NodeId,
  advice: string,
): Promise<LogCluster> {
  const cluster = logCluster(subject, { clients: 2, invariants: lawsWith(advice) });
  await cluster.runFor(1);
  for (const third of except(cluster, leader, 'r2')) cluster.crash(third);
  await favour(cluster, leader, ['r2'], LEADER_TIMEOUT_MAX_MS);
  await getDone(cluster, 'c1', put('x', ''));
  return cluster;
}

const STOP_PROPOSING =
  'When you give up a ballot, stop its heartbeats and accept requests. A replica that has promised nothing accepts any request.';

const stopsProposing = labTest<ReplicatedLog>({
  id: 'B32',
  title: 'a leader that has given up its ballot gets nothing chosen outside of it',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide: STOP_PROPOSING,
  run: async (subject) => {
    for (const isRefused of [false, true]) {
      const cluster = await ledBy(subject, 'r1', STOP_PROPOSING);
      connectOnly(cluster, 'r1', 'c1');
      cluster.request('c1', append('x', 'a'));
      await cluster.runFor(LEADER_TIMEOUT_MAX_MS + HEARTBEAT_MS);
      // r1 hears of the ballot of r2: by a refusal, or by a request for a promise.
      connectOnly(cluster, 'r1', 'r2');
      if (isRefused) await restart(cluster, 'r2');
      else cluster.cutOneWay('r1', 'r2');
      await cluster.runFor(HEARTBEAT_MS + 10);
      connectOnly(cluster, 'r1', 'r3');
      cluster.restart('r3');
      await runAtMost(
        cluster,
        2 * HEARTBEAT_MS,
        () => appliersOf(cluster, append('x', 'a')).size > 0,
      );
      connectOnly(cluster, 'r2', 'r3', 'c2');
      await getDone(cluster, 'c2', append('x', 'b'));
      await finish(cluster);
    }
  },
});

const WAIT_AGAIN =
  'The replica with the higher ballot may crash before it leads. When you give up a ballot, set the timer that waits for a leader.';

const bothRefused = labTest<ReplicatedLog>({
  id: 'B33',
  title: 'two leaders that were both refused go on without the replica that refused them',
  reading: { work: 'lamport-2001', section: '§2.4' },
  guide: WAIT_AGAIN,
  run: async (subject) => {
    const cluster = await ledBy(subject, 'r1', WAIT_AGAIN);
    cluster.partition(['r1', 'c1'], ['r2', 'r3', 'c2']);
    cluster.request('c1', append('x', 'a'));
    await favour(cluster, 'r2', ['r3'], LEADER_TIMEOUT_MAX_MS);
    connectOnly(cluster, 'r2', 'c2');
    cluster.request('c2', append('x', 'b'));
    // r3 begins a higher ballot alone. After a restart it only answers.
    await cluster.runFor(2 * LEADER_TIMEOUT_MAX_MS);
    for (const leader of ['r1', 'r2']) {
      await restart(cluster, 'r3');
      await cluster.runFor(10);
      connectOnly(cluster, leader, 'r3');
      await cluster.runFor(2 * HEARTBEAT_MS);
    }
    cluster.crash('r3');
    await finish(cluster);
  },
});

const NEW_BALLOT =
  'Answers to your ballot from before a crash may still be under way. Save each ballot before you propose in it, and begin a higher one after a restart.';

const sameBallotAgain = labTest<ReplicatedLog>({
  id: 'B34',
  title: 'a leader that crashes while it proposes does not use its ballot again',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide: NEW_BALLOT,
  run: async (subject) => {
    const cluster = await ledBy(subject, 'r3', NEW_BALLOT);
    cluster.restart('r1');
    await cluster.runFor(2 * HEARTBEAT_MS + 2);
    // r3 crashes after its first accept request. The answer of r1 is late.
    const [atMs, byMs] = [cluster.nowMs, 1500];
    cluster.inject({ kind: 'rule', atMs, from: 'r1', to: 'r3', verdict: 'delay', byMs });
    const first = cluster.request('c1', append('x', 'a'));
    await cluster.runFor(4.9);
    cluster.crash('r3', { afterEffects: 1, ignoreTimers: true });
    await cluster.runFor(10);
    cluster.crash('r1');
    connectOnly(cluster, 'r1', 'r2', 'r3', 'c2');
    cluster.resume('r3');
    await restart(cluster, 'r3');
    // r3 leads again, and accepts b alone.
    await favour(cluster, 'r3', ['r2'], LEADER_TIMEOUT_MAX_MS);
    cluster.crash('r2');
    cluster.request('c2', append('x', 'b'));
    await cluster.runFor(atMs + byMs + HEARTBEAT_MS - cluster.nowMs);
    connectOnly(cluster, 'r1', 'r2', 'c1');
    await restart(cluster, 'r1', 'r2');
    await doneWith(cluster, first);
    await finish(cluster);
  },
});

export const endedBallots: readonly LabTest[] = [stopsProposing, bothRefused, sameBallotAgain];
