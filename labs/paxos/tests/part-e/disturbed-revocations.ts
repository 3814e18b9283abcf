// Part E: new commands, late refusals and other revokers disturb a revocation.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import { ANSWER_WITHIN_MS, append, doneWith, getDone, put, told } from '../log-cluster.ts';
import { connectOnly, finish } from '../steering.ts';
import { COORDINATED as reading, DELAY_MS, turnCluster } from '../turn-laws.ts';

const fastCommands = labTest<ReplicatedLog>({
  id: 'E20',
  title: 'a revocation ends though commands come faster than its two round trips',
  reading,
  guide: 'A new command must not begin a new ballot in a slot whose revocation is under way.',
  run: async (subject) => {
    const cluster = turnCluster(subject);
    const everyMs = 5 * DELAY_MS;
    cluster.crash('r1');
    cluster.inject({ kind: 'link', atMs: 0, from: 'r3', to: 'r2', delayMs: 5 * DELAY_MS });
    // r3 must not finish a revocation before r2 begins one.
    cluster.inject({ kind: 'cut', atMs: 0, links: [['r3', 'r2']], forMs: LEADER_TIMEOUT_MAX_MS });
    const asked = cluster.request('r2', put('x', 'a'));
    while (!asked.answered && cluster.nowMs < ANSWER_WITHIN_MS) {
      await cluster.runFor(everyMs);
      cluster.request('r2', put('y', cluster.operations.length));
    }
    cluster.expect(
      asked.answered,
      `r2 reaches a majority and gets a command every ${everyMs} ms. It has not answered ${told(asked.request)} after ${ANSWER_WITHIN_MS} ms`,
      asked,
    );
  },
});

const lateRefusal = labTest<ReplicatedLog>({
  id: 'E21',
  title: 'the refusal of an old question is no vote in the present ballot',
  reading,
  guide:
    'The refusal of your earlier ballot may name your present one. Check the kind of an answer before you count it.',
  run: async (subject) => {
    // A time-out may end the ballot too early, so there are two tries at different times.
    for (const gapMs of [7 * HEARTBEAT_MS, 9 * HEARTBEAT_MS]) {
      const cluster = turnCluster(subject);
      connectOnly(cluster, 'r2', 'r3');
      // r3 gets only the questions of two moments, and the earlier ones arrive last.
      const rule = { kind: 'rule', from: 'r2', verdict: 'drop' } as const;
      const atMs = LEADER_TIMEOUT_MAX_MS - 1;
      cluster.inject({ ...rule, atMs: 0, forMs: atMs });
      cluster.inject({ ...rule, atMs, forMs: DELAY_MS, verdict: 'delay', byMs: gapMs + 1 });
      cluster.inject({ ...rule, atMs: atMs + DELAY_MS, forMs: gapMs - DELAY_MS });
      cluster.inject({ ...rule, atMs: atMs + gapMs + DELAY_MS });
      const ofOwner = cluster.request('r1', append('x', 'a'));
      cluster.request('r2', append('x', 'b'));
      await cluster.runFor(atMs + gapMs + HEARTBEAT_MS);
      connectOnly(cluster, 'r1', 'r3');
      await doneWith(cluster, ofOwner);
      await finish(cluster);
    }
  },
});

const onlyMajority = labTest<ReplicatedLog>({
  id: 'E22',
  title: 'the only replica that reaches a majority gets above the ballots of the others',
  reading,
  guide:
    'Each new ballot has to be higher than all that you know for its slot, whichever replica began them.',
  run: async (subject) => {
    for (const [hub, rival] of [
      ['r4', 'r2'],
      ['r2', 'r4'],
    ] as const) {
      const cluster = turnCluster(subject, 5);
      for (const replica of ['r1', 'r5']) cluster.crash(replica);
      connectOnly(cluster, rival);
      cluster.request(rival, put('x', 'a'));
      await cluster.runFor(LEADER_TIMEOUT_MAX_MS + HEARTBEAT_MS);
      cluster.heal();
      cluster.cutOneWay(rival, 'r3');
      cluster.cutOneWay('r3', rival);
      await getDone(cluster, hub, put('x', 'b'));
    }
  },
});

export const disturbedRevocations: readonly LabTest[] = [fastCommands, lateRefusal, onlyMajority];
