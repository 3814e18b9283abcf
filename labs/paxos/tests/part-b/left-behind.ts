// Part B: a later leader finds a command that only an old leader has accepted, and that must not take effect there.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ACCEPTED_MS, BEHIND, makeHole } from './holes.ts';
import {
  append,
  appliersOf,
  doneWith,
  except,
  get,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
} from '../log-cluster.ts';
import { ALONE_MS, connectOnly, finish, lawsWith, runAtMost } from '../steering.ts';

const reading = { work: 'lamport-2001', section: '§3' };

/** Three replicas, and clients that know the leader. */
async function withClients(
  subject: Subject<ReplicatedLog>,
  clients: number,
  advice: string,
  seed: string,
): Promise<LogCluster> {
  const cluster = logCluster(subject, { clients, seed, invariants: lawsWith(advice) });
  for (const client of cluster.nodesOf('client')) await getDone(cluster, client, put(client, ''));
  await cluster.runFor(2 * HEARTBEAT_MS);
  return cluster;
}

const NO_OPS_COUNT =
  'A command that does nothing may be chosen, like any other. If the promises name it with the highest ballot, propose it.';

const underANoOp = labTest<ReplicatedLog>({
  id: 'B43',
  title: 'a hole that was filled does not get its old command back',
  reading,
  guide: NO_OPS_COUNT,
  run: async (subject, { seed }) => {
    for (let round = 0; round < 3; round++) {
      const cluster = await withClients(subject, 2, NO_OPS_COUNT, `${seed} ${round}`);
      // A request that is repeated with a heartbeat closes the hole, so the rounds begin at different times.
      const old = await makeHole(cluster, 1 + round * ACCEPTED_MS);
      cluster.crash(old);
      // The next leader fills the hole, and only it knows that this is chosen.
      await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, BEHIND).size > 0);
      const [next = ''] = appliersOf(cluster, BEHIND);
      connectOnly(cluster, ...except(cluster, next));
      cluster.restart(old);
      await cluster.runFor(ALONE_MS);
      await finish(cluster);
    }
  },
});

const OLDER_COPIES =
  'A copy may be chosen after later commands of its client. Skip every number that is not higher than the last one that took effect. That holds for a put, too: it would undo later writes.';

const olderCopy = labTest<ReplicatedLog>({
  id: 'B44',
  title: 'a copy that is chosen after the next command of its client takes no effect',
  reading,
  guide: OLDER_COPIES,
  run: async (subject, { seed }) => {
    for (const write of [append, put]) {
      const cluster = await withClients(subject, 4, OLDER_COPIES, `${seed}`);
      const old = lastHeardBy(cluster, 'c4');
      // The leader alone accepts four commands. The last is that of c4.
      connectOnly(cluster, old, ...cluster.nodesOf('client'));
      for (const client of ['c1', 'c2', 'c3']) {
        cluster.request(client, append('y', client));
        await cluster.runFor(ACCEPTED_MS);
      }
      const asked = cluster.request('c4', write('x', 'a'));
      await cluster.runFor(ACCEPTED_MS);
      cluster.crash(old);
      // The others choose that command and the next one of c4, for earlier slots.
      connectOnly(cluster, ...except(cluster, old), 'c4');
      await doneWith(cluster, asked);
      await getDone(cluster, 'c4', append('x', 'b'));
      connectOnly(cluster, ...except(cluster, lastHeardBy(cluster, 'c4')), 'c4');
      cluster.restart(old);
      await cluster.runFor(ALONE_MS);
      await getDone(cluster, 'c4', get('x'));
      await finish(cluster);
    }
  },
});

export const leftBehind: readonly LabTest[] = [underANoOp, olderCopy];
