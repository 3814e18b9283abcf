// Part B: heartbeats keep a leader and make up for lost messages, without the help of another command.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  appliersOf,
  doneWith,
  except,
  getDone,
  lastHeardBy,
  logCluster,
  put,
  restart,
  told,
} from '../log-cluster.ts';
import { logLaws as invariants } from '../log-laws.ts';
import { runAtMost } from '../steering.ts';
import { DELETED_WITHIN_MS, expectToCatchUp } from './catching-up.ts';

const shortLoss = labTest<ReplicatedLog>({
  id: 'B24',
  title: 'a command is done though its first messages between the replicas are lost',
  reading: { work: 'lamport-2001', section: '§2.4' },
  guide:
    'The loss is too short for a change of the leader. With each heartbeat, repeat the accept requests that have no answer. Answer a repeated request again.',
  run: async (subject) => {
    for (const end of ['from', 'to']) {
      const cluster = logCluster(subject, { invariants });
      await getDone(cluster, 'c1', put('x', 'a'));
      const leader = lastHeardBy(cluster, 'c1');
      for (const other of except(cluster, leader)) {
        if (end === 'from') cluster.cutOneWay(leader, other);
        else cluster.cutOneWay(other, leader);
      }
      const asked = cluster.request('c1', append('x', 'b'));
      await cluster.runFor(HEARTBEAT_MS / 2);
      cluster.heal();
      await doneWith(cluster, asked);
    }
  },
});

const lastCommand = labTest<ReplicatedLog>({
  id: 'B25',
  title:
    'a replica gets the command that it has missed, though no other command follows, and goes on after a crash',
  reading: { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' },
  guide:
    'Let each replica answer a heartbeat with the last slot that it has applied, and send it all later chosen slots. Keep them until it has applied them. After a restart, apply the chosen slots on your disk.',
  run: async (subject) => {
    for (const othersRestart of [false, true]) {
      const cluster = logCluster(subject, { invariants });
      const behind = 'r3';
      await cluster.runFor(1);
      cluster.crash(behind);
      const value = 'the last value';
      const command = put('x', value);
      await getDone(cluster, 'c1', command);
      await cluster.runFor(2 * HEARTBEAT_MS);
      if (othersRestart) await restart(cluster, ...except(cluster, behind));
      await cluster.runFor(500);
      // The replica crashes once more, right after its first message.
      cluster.restart(behind);
      const since = cluster.acts.length;
      await runAtMost(cluster, 2 * HEARTBEAT_MS, () =>
        cluster.acts.slice(since).some(({ kind, node }) => kind === 'sent' && node === behind),
      );
      cluster.crash(behind);
      await cluster.runFor(3 * HEARTBEAT_MS);
      cluster.restart(behind);
      // A replica that is sent a whole store applies nothing, and saves the store.
      const hasSaved = (): boolean =>
        cluster.acts.some(
          (act) =>
            act.kind === 'wrote' &&
            act.node === behind &&
            JSON.stringify(act.value ?? null).includes(value),
        );
      await cluster.runUntil(() => appliersOf(cluster, command).has(behind) || hasSaved(), {
        withinMs: ANSWER_WITHIN_MS,
        what: `${behind} gets ${told(command)}, which was chosen while it was down`,
      });
      // Its next message may say that it has the slot. The others may then delete the slot while it is down.
      const gotAt = cluster.acts.at(-1)?.event ?? 0;
      await runAtMost(
        cluster,
        2 * HEARTBEAT_MS,
        () => cluster.sent(({ node, event }) => node === behind && event >= gotAt).length > 0,
      );
      cluster.crash(behind);
      await cluster.runFor(DELETED_WITHIN_MS);
      cluster.restart(behind);
      await expectToCatchUp(cluster, behind, 'c1');
    }
  },
});

const idleLeader = labTest<ReplicatedLog>({
  id: 'B31',
  title: 'a leader stays while nothing fails, also without commands',
  reading: { work: 'lamport-2001', section: '§2.4' },
  guide:
    'A leader sends a heartbeat every HEARTBEAT_MS: set that timer again each time. A replica that gets a heartbeat begins its wait for a leader anew. A client remembers the leader.',
  run: async (subject) => {
    const cluster = logCluster(subject, { invariants });
    await cluster.runFor(1000);
    for (const value of ['a', 'b']) await getDone(cluster, 'c1', put('x', value));
    const idleMs = LEADER_TIMEOUT_MAX_MS + HEARTBEAT_MS;
    for (let round = 0; round < 6; round++) {
      await cluster.runFor(idleMs);
      const asked = cluster.request('c1', put('x', round));
      await doneWith(cluster, asked);
      const tookMs = cluster.nowMs - asked.invokedAtMs;
      cluster.expect(
        tookMs < 28,
        `nothing has failed, and after ${idleMs} ms without a command, ${told(asked.request)} took ${Math.round(tookMs)} ms. With the same leader as before, it takes 20`,
        asked,
      );
    }
  },
});

export const quietLog: readonly LabTest[] = [shortLoss, lastCommand, idleLeader];
