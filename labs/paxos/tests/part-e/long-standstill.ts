// Part E: after a long standstill, the log needs one more ballot. Repeated questions of the old ones do not help.

import { labTest, type LabTest, type StallCause } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ANSWER_WITHIN_MS, append, type LogCluster, restart } from '../log-cluster.ts';
import { connectOnly } from '../steering.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';

const SURVIVORS = ['r2', 'r3'];
const STANDSTILL_MS = 40_000;
const RESTARTS = 2;

/** A replica saves each ballot that it begins. */
function writesOnTimers({ acts }: LogCluster, replica: string): LogCluster['acts'] {
  const timers = new Set(acts.filter(({ kind }) => kind === 'timer').map(({ event }) => event));
  return acts.filter(
    ({ kind, node, event }) => kind === 'wrote' && node === replica && timers.has(event),
  );
}

function noFurtherBallot(cluster: LogCluster): StallCause<ReplicatedLog> | undefined {
  const writes = writesOnTimers(cluster, 'r2');
  const last = writes.at(-1);
  if (last === undefined || last.atMs > cluster.nowMs - ANSWER_WITHIN_MS) return undefined;
  const times = [...new Set(writes.map(({ atMs }) => Math.round(atMs)))].slice(-4);
  return {
    sentence: `The last timers of r2 that saved anything fired at ${times.join(', ')} ms`,
    at: last,
  };
}

export const longStandstill: LabTest = labTest<ReplicatedLog>({
  id: 'E44',
  title: 'after a long standstill, a revoker soon begins another ballot',
  reading: COORDINATED,
  guide:
    'First make E18 and E30 pass. While the log stands still, begin a new ballot after each time-out. Draw it between LEADER_TIMEOUT_MIN_MS and LEADER_TIMEOUT_MAX_MS, however many ballots have failed.',
  run: async (subject) => {
    const cluster = turnCluster(subject);
    connectOnly(cluster, 'r1');
    cluster.request('r1', append('x', 'a'));
    const asked = cluster.request('r2', append('x', 'b'));
    cluster.request('r3', append('x', 'c'));
    // A restart ends a time-out that has grown. So with such code, r1 gets the highest ballot.
    for (let count = 0; count < RESTARTS; count++) {
      await cluster.runFor(STANDSTILL_MS / RESTARTS);
      await restart(cluster, 'r1');
    }
    // The standstill ends soon after a ballot of each survivor, when their next ones are far away.
    const hasBegun = (replica: string): boolean =>
      writesOnTimers(cluster, replica).some(({ atMs }) => atMs > STANDSTILL_MS);
    do await cluster.runFor(1000);
    while (cluster.nowMs < 2 * STANDSTILL_MS && !SURVIVORS.every(hasBegun));
    cluster.heal();
    for (const from of SURVIVORS)
      for (const to of cluster.nodes) if (to !== from) cluster.cutOneWay(from, to);
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.crash('r1');
    cluster.heal();
    await cluster.runUntil(() => asked.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: 'r2 answers, now that it reaches r3',
      cause: () => noFurtherBallot(cluster),
    });
  },
});
