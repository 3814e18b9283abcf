// Part B: a short loss is repaired also while commands keep coming, or while a replica is down.

import { explainedTest, labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, majority } from '../../given.ts';
import { onlyStores } from '../causes/only-stores.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  cutOff,
  except,
  getDone,
  lastHeardBy,
  logCluster,
  put,
  told,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { runAtMost } from '../steering.ts';

const busyLeader = labTest<ReplicatedLog>({
  id: 'B69',
  title: 'a replica gets the command that it has missed, while new commands keep coming',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'First make B25 pass. Send the missed slots also while newer ones are open: this cluster is never idle. setTimer replaces a running timer of the same name. If each command sets the timer of the heartbeat or of the catching up anew, it never fires in a busy cluster.',
  run: async (subject) => {
    const cluster = logCluster(subject, { invariants: logLaws });
    const first = put('x', 'a');
    await getDone(cluster, 'c1', first);
    const [behind = 'r3'] = except(cluster, lastHeardBy(cluster, 'c1'));
    cutOff(cluster, behind);
    const missed = put('x', 'b');
    await getDone(cluster, 'c1', missed);
    const asked = cluster.operations.at(-1);
    cluster.heal();
    const untilMs = cluster.nowMs + ANSWER_WITHIN_MS;
    // A replica that is sent a whole store applies only later commands.
    const hasCaughtUp = (): boolean =>
      cluster
        .outputs('applied')
        .some(({ node, data }) => node === behind && told(data.command) !== told(first));
    let count = 0;
    while (!hasCaughtUp() && cluster.nowMs < untilMs) {
      count += 1;
      // The result of an append tells a store from a command, for the report.
      await getDone(cluster, 'c1', append('y', count));
    }
    cluster.expect(
      hasCaughtUp(),
      `${behind} was cut off while ${told(missed)} was chosen. It has been back for ${ANSWER_WITHIN_MS} ms and ${count} further commands, and has not applied it`,
      asked,
    );
  },
});

const absentReplica = labTest<ReplicatedLog>({
  id: 'B70',
  title: 'a lost request is repeated to the replica that is up, whichever one is down',
  reading: { work: 'lamport-2001', section: '§2.4' },
  guide:
    'First make B24 pass. Repeat an accept request to every replica that has not answered, until the slot is chosen. If you ask only as many as the majority lacks, you may ask one that is down each time.',
  run: async (subject) => {
    for (const [replicas, place] of [
      [3, 0],
      [3, 1],
      [5, 0],
    ] as const) {
      const cluster = logCluster(subject, { replicas, invariants: logLaws });
      await getDone(cluster, 'c1', put('x', 'a'));
      const leader = lastHeardBy(cluster, 'c1');
      const down = except(cluster, leader).slice(place, place + replicas - majority(replicas));
      const [up = 'r2'] = except(cluster, leader, ...down);
      for (const replica of down) cluster.crash(replica);
      cluster.cutOneWay(leader, up);
      const asked = cluster.request('c1', put('x', 'b'));
      await cluster.runFor(HEARTBEAT_MS / 2);
      cluster.heal();
      await runAtMost(cluster, ANSWER_WITHIN_MS, () => asked.answered);
      cluster.expect(
        asked.answered,
        `${down.join(' and ')} ${down.length === 1 ? 'is' : 'are'} down, and the messages from ${leader} to ${up} were lost for ${HEARTBEAT_MS / 2} ms. The running replicas are a majority, but ${ANSWER_WITHIN_MS} ms later c1 has not answered ${told(asked.request)}`,
        asked,
      );
    }
  },
});

export const repairs: readonly LabTest[] = [explainedTest(busyLeader, onlyStores), absentReplica];
