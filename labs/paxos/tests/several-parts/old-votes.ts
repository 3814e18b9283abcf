// Parts B and E: a vote keeps its own ballot in a restart, though the replica has promised higher ones since.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, replicasOf } from '../../given.ts';
import {
  append,
  appliersOf,
  cutOff,
  get,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { ALONE_MS, connectOnly, finish, lawsWith, runAtMost } from '../steering.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';

const [A, B] = [append('x', 'a'), append('x', 'b')];

const title = 'after a restart, an old vote still loses against a later one';
const guide =
  'A replica may promise higher ballots after it has voted. Save each vote with its own ballot, apart from the promise, and name that ballot after a restart. Each new ballot begins without promises: those for an earlier one do not count.';

/** Two replicas that count votes at the same time both know the result. Then a round shows nothing. */
const ROUNDS = 3;

/** `old` alone has voted for a. The others give that slot another value, and then `old` meets the one that does not know it. */
async function outvote(cluster: LogCluster, old: NodeId): Promise<void> {
  await runAtMost(cluster, 2 * ALONE_MS, () => appliersOf(cluster, B).size > 0);
  const [aware] = appliersOf(cluster, B);
  // If the others have decided nothing, there is no later vote. Other tests judge their progress.
  if (aware === undefined) return;
  // Between its two restarts, it promises ballots of its own.
  connectOnly(cluster, old);
  await restart(cluster, old);
  await cluster.runFor(ALONE_MS);
  await restart(cluster, old);
  connectOnly(cluster, ...replicasOf(cluster.nodes).filter((replica) => replica !== aware));
  await cluster.runFor(ALONE_MS);
}

export const oldVoteOfALeader: LabTest = labTest<ReplicatedLog>({
  id: 'B60',
  title,
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide,
  run: async (subject, { seed }) => {
    const invariants = lawsWith(guide);
    for (let round = 0; round < ROUNDS; round++) {
      const cluster = logCluster(subject, { clients: 2, seed: `${seed} ${round}`, invariants });
      await getDone(cluster, 'c1', put('x', ''));
      await cluster.runFor(2 * HEARTBEAT_MS);
      const old = lastHeardBy(cluster, 'c1');
      cutOff(cluster, old, 'c1');
      cluster.request('c1', A);
      cluster.request('c2', B);
      await outvote(cluster, old);
      await finish(cluster);
    }
  },
});

export const oldVoteOfAnOwner: LabTest = labTest<ReplicatedLog>({
  id: 'E37',
  title,
  reading: COORDINATED,
  guide,
  run: async (subject, { seed }) => {
    for (let round = 0; round < ROUNDS; round++) {
      const cluster = turnCluster(subject, 3, { seed: `${seed} ${round}` });
      cutOff(cluster, 'r1');
      cluster.request('r1', A);
      cluster.request('r2', B);
      await outvote(cluster, 'r1');
      cluster.heal();
      await getDone(cluster, 'r1', get('x'));
    }
  },
});
