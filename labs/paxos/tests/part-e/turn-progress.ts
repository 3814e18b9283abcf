// Part E: the log goes on, whichever messages a replica has missed and however busy the others are.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  appliersOf,
  type Asked,
  expectResult,
  getDone,
  isolate,
  type LogCluster,
  put,
  told,
} from '../log-cluster.ts';
import { connectOnly } from '../steering.ts';
import { COORDINATED as reading, DELAY_MS, turnCluster } from '../turn-laws.ts';

const missedOne = labTest<ReplicatedLog>({
  id: 'E16',
  title: 'a replica that was cut off catches up without a new request',
  reading,
  guide:
    'Tell all others every HEARTBEAT_MS how far you have applied, and set that timer again each time. Send a replica all chosen values after that slot.',
  run: async (subject) => {
    // Either of the two others may be the only one left to tell it.
    for (const crashed of [undefined, 'r1', 'r2']) {
      const cluster = turnCluster(subject);
      const command = put('x', 'a');
      isolate(cluster, 'r3');
      await getDone(cluster, 'r1', command);
      await cluster.runFor(500);
      if (crashed !== undefined) cluster.crash(crashed);
      // The cut has to drop the last messages of that replica.
      await cluster.runFor(2 * DELAY_MS);
      cluster.heal();
      await cluster.runUntil(() => appliersOf(cluster, command).has('r3'), {
        withinMs: ANSWER_WITHIN_MS,
        what: `r3 applies ${told(command)}, which was chosen while it was cut off${crashed === undefined ? '' : `. ${crashed} has crashed since`}`,
      });
    }
  },
});

const revokedUnused = labTest<ReplicatedLog>({
  id: 'E17',
  title: 'a replica whose next slot was revoked takes a later one',
  reading,
  guide:
    'You may learn that your next unused slot holds a no-op before you see any later command. Pass over such slots when you take a request.',
  run: async (subject) => {
    const cluster = turnCluster(subject);
    // r1 comes back for the last messages of the revocation.
    await cluster.runFor(1);
    cluster.crash('r1');
    const command = put('x', 'a');
    cluster.request('r2', command);
    await cluster.runUntil(() => appliersOf(cluster, command).size > 0, {
      withinMs: ANSWER_WITHIN_MS,
      what: `r2 and r3 revoke the slot of r1, and apply ${told(command)}`,
    });
    await cluster.runFor(DELAY_MS - 1);
    cluster.restart('r1');
    await cluster.runFor(2);
    await expectResult(cluster, 'r1', append('x', 'b'), 'ab');
  },
});

const overtaken = labTest<ReplicatedLog>({
  id: 'E18',
  title: 'a revoker goes on after a replica with a higher ballot has crashed',
  reading,
  guide:
    'Another ballot may be far ahead, and counting up takes too long. So answer a request below your promise with a refusal that names the promise. Set the time-out again when it fires, and begin a ballot above that promise.',
  run: async (subject) => {
    for (const aheadMs of [0, 2 * ANSWER_WITHIN_MS]) {
      const cluster = turnCluster(subject);
      connectOnly(cluster, 'r1');
      cluster.request('r3', put('x', 'a'));
      await cluster.runFor(aheadMs + LEADER_TIMEOUT_MAX_MS + HEARTBEAT_MS);
      // r1 promises the ballot of r3, which hears no answer.
      connectOnly(cluster, 'r1', 'r3');
      cluster.cutOneWay('r1', 'r3');
      await cluster.runFor(2 * HEARTBEAT_MS);
      cluster.crash('r3');
      connectOnly(cluster, 'r1', 'r2');
      // r1 misses the command, so it has no reason to revoke.
      cluster.inject({
        kind: 'rule',
        atMs: cluster.nowMs,
        from: 'r2',
        verdict: 'drop',
        forMs: LEADER_TIMEOUT_MAX_MS,
      });
      await getDone(cluster, 'r2', put('x', 'b'));
    }
  },
});

/** Gives r2 one command after the other, and fails unless the request is answered in time. */
async function expectAnswerUnderLoad(
  cluster: LogCluster,
  asked: Asked,
  everyMs: number,
  advice: string,
): Promise<void> {
  while (!asked.answered && cluster.nowMs < asked.invokedAtMs + ANSWER_WITHIN_MS) {
    cluster.request('r2', put('y', cluster.operations.length));
    await cluster.runFor(everyMs);
  }
  cluster.expect(
    asked.answered,
    `r2 gets a command every ${everyMs} ms. ${asked.node} reaches a majority, and has not answered ${told(asked.request)} after ${ANSWER_WITHIN_MS} ms`,
    asked,
    advice,
  );
}

const underLoad = labTest<ReplicatedLog>({
  id: 'E19',
  title: 'a command is answered while new commands keep coming',
  reading,
  guide: 'First make E3 pass. A new command must not postpone a revocation.',
  run: async (subject) => {
    const cluster = turnCluster(subject);
    isolate(cluster, 'r1');
    await expectAnswerUnderLoad(
      cluster,
      cluster.request('r2', put('x', 'a')),
      100,
      'The time-out measures how long the log has stood still. Do not set it anew for a new command.',
    );
    // r1 is back. Its messages are slower than a revocation, and much faster than a time-out.
    cluster.heal();
    for (const to of ['r2', 'r3'])
      cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'r1', to, delayMs: 6 * DELAY_MS });
    await expectAnswerUnderLoad(
      cluster,
      cluster.request('r1', put('x', 'b')),
      4 * DELAY_MS,
      'Revoke without waiting only the slots of a suspected replica, and stop suspecting it when you hear from it. Else a slow replica loses each of its slots.',
    );
  },
});

export const turnProgress: readonly LabTest[] = [missedOne, revokedUnused, overtaken, underLoad];
