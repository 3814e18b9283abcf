// Part B: every replica gets past a filled hole, without the help of a further command.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  appliersOf,
  except,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
  told,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { connectOnly, runAtMost } from '../steering.ts';
import { valueText } from '../vote-count.ts';
import { BEHIND, makeHole } from './holes.ts';
import { holdersOf } from './sent-stores.ts';

/** A request that is repeated with a heartbeat closes the hole, so the tries begin all over a heartbeat's period. */
const TRIES_AFTER_MS = [1, 11, 21, 31, 41];

/** The replica says how far it is, and crashes. The others may then delete the slot of the no-op. */
async function restartBehindTheNoOp(
  cluster: LogCluster,
  replica: NodeId,
  slot: number,
): Promise<void> {
  await cluster.runFor(HEARTBEAT_MS);
  cluster.crash(replica);
  await cluster.runFor(3 * HEARTBEAT_MS);
  cluster.restart(replica);
  connectOnly(cluster, ...except(cluster), 'c2');
  const next = append('x', 'c');
  cluster.request('c2', next);
  const hasIt = (): boolean => holdersOf(cluster, next).has(replica);
  for (let ms = 0; ms < ANSWER_WITHIN_MS && !hasIt(); ms += HEARTBEAT_MS)
    await cluster.runFor(HEARTBEAT_MS);
  cluster.expect(
    hasIt(),
    `${replica} got past the no-op in slot ${slot}, and restarted. ${ANSWER_WITHIN_MS} ms later it has not applied the next command, ${told(next)}`,
    cluster.acts.findLast(({ kind }) => kind === 'crashed'),
    `First make B25 pass. Then look how far ${replica} is after its restart. Save a chosen no-op before you say that you have its slot, and load it like a command. If a no-op is null, tell it from undefined.`,
  );
}

export const missedNoOp: LabTest = labTest<ReplicatedLog>({
  id: 'B72',
  title: 'every replica gets past a no-op, also one that was down when it was chosen',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'First make B5 and B25 pass. A no-op is a value like any other: send it to a replica that has missed its slot. After a no-op, go on and apply the chosen slots that follow it.',
  run: async (subject) => {
    for (const afterMs of TRIES_AFTER_MS) {
      const cluster = logCluster(subject, { replicas: 5, clients: 2, invariants: logLaws });
      for (const client of ['c1', 'c2'])
        await getDone(cluster, client, put('x', `${client} is here `));
      await cluster.runFor(2 * HEARTBEAT_MS);
      const [away = 'r5'] = except(cluster, lastHeardBy(cluster, 'c2'));
      cluster.crash(away);
      const leader = await makeHole(cluster, afterMs);
      await cluster.runFor(ROUND_TRIP_MS / 2);
      const isChosen = cluster
        .outputs('chosen')
        .some(({ data }) => valueText(data.command) === told(BEHIND));
      // A command that is not chosen may be lost, so its client has to ask again.
      const clients = isChosen ? [] : ['c2'];
      connectOnly(cluster, ...except(cluster, leader), ...clients);
      await runAtMost(cluster, ANSWER_WITHIN_MS, () => appliersOf(cluster, BEHIND).size > 0);
      await cluster.runFor(HEARTBEAT_MS);
      connectOnly(cluster, ...except(cluster), ...clients);
      cluster.restart(away);
      const behind = (): readonly string[] => except(cluster, ...holdersOf(cluster, BEHIND));
      await runAtMost(cluster, ANSWER_WITHIN_MS, () => behind().length === 0);
      const noOp = cluster.outputs('chosen').find(({ data }) => data.command === null);
      cluster.expect(
        behind().length === 0,
        `all replicas have been connected for ${ANSWER_WITHIN_MS} ms, and ${told(BEHIND)} is not applied at ${behind().join(', ')}${noOp === undefined ? '' : `. Slot ${noOp.data.slot} holds a no-op`}`,
        noOp ?? cluster.operations.at(-1),
      );
      if (noOp !== undefined) await restartBehindTheNoOp(cluster, away, noOp.data.slot);
    }
  },
});
