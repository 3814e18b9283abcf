// Part B: replicas say what they accept, and what they take for chosen. Tests count votes by these outputs.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { makeHole, TRIES_AFTER_MS } from './holes.ts';
import { append, except, getDone, type LogCluster, logCluster, put } from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { connectOnly, finish } from '../steering.ts';
import { valueText } from '../vote-count.ts';

/** Each applied slot needs a `chosen` of the same replica. A slot that it has passed over needs one of any replica. */
function expectChosenSaid(cluster: LogCluster): void {
  const chosen = cluster.outputs('chosen');
  const all = cluster.outputs('applied');
  const first = Math.min(...all.map(({ data }) => data.slot));
  for (const applied of all) {
    const { slot, command } = applied.data;
    const value = valueText(command);
    cluster.expect(
      chosen.some(
        ({ node, data }) =>
          node === applied.node && data.slot === slot && valueText(data.command) === value,
      ),
      `${applied.node} applied ${value} in slot ${slot}, without output('chosen', { slot, command }) for it`,
      applied,
    );
    for (let earlier = first; earlier < slot; earlier++) {
      cluster.expect(
        chosen.some(({ data }) => data.slot === earlier),
        `${applied.node} applied slot ${slot}, and no replica has said output('chosen', …) for slot ${earlier}. A no-op has the command null`,
        applied,
      );
    }
  }
}

/** After another 10 ms, the followers may know that the slot behind the hole is chosen. */
const TRIES = TRIES_AFTER_MS.flatMap((afterMs) =>
  [0, 10].map((lingersMs) => ({ afterMs, lingersMs })),
);

export const statedVotes: LabTest = labTest<ReplicatedLog>({
  id: 'B58',
  title: 'replicas say what they accept and what is chosen, also for a no-op',
  reading: { work: 'lamport-2001', section: '§2.3' },
  guide:
    "Say output('accepted', { slot, command }) wherever a replica accepts a value, and output('chosen', { slot, command }) as soon as it knows that one is chosen. For a no-op, a command that does nothing, the command is null.",
  run: async (subject) => {
    for (const { afterMs, lingersMs } of TRIES) {
      const cluster = logCluster(subject, { clients: 2, invariants: logLaws });
      for (const client of ['c1', 'c2']) await getDone(cluster, client, put(client, 'here'));
      await cluster.runFor(2 * HEARTBEAT_MS);
      expectChosenSaid(cluster);
      const leader = await makeHole(cluster, afterMs);
      await cluster.runFor(lingersMs);
      // The next leader fills the hole.
      connectOnly(cluster, ...except(cluster, leader), 'c2');
      await getDone(cluster, 'c2', append('x', 'c'));
      await finish(cluster);
      await cluster.runFor(3 * HEARTBEAT_MS);
      expectChosenSaid(cluster);
    }
  },
});
