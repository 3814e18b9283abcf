// Scenes of part D without `take-snapshot`: a server that takes a snapshot by itself may keep the last entries that the
// snapshot covers (dissertation §5.1). The scenes accept servers with and without such entries.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, SNAPSHOT_AFTER_ENTRIES } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, leaderOf, propose } from '../cluster-scenes.ts';
import { append } from '../commands.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster, type RaftCluster, serversOf } from '../raft-cluster.ts';

/** The follower misses this many entries before the first snapshot, and as many after it. */
const FEW = 10;

/** More than a log may hold: the entries since the last snapshot, and as many before it. */
const MANY = 2 * SNAPSHOT_AFTER_ENTRIES + FEW;

/** Proposes so many commands at once, and lets time pass until these servers have applied them. */
async function appendMany(
  cluster: RaftCluster,
  key: string,
  count: number,
  by: readonly NodeId[],
): Promise<void> {
  const leader = await leaderOf(cluster, { among: by });
  for (let number = 1; number < count; number++) {
    propose(cluster, leader, append(`${key}${number % FEW}`, '+'));
  }
  await agreeOn(cluster, append(key, '.'), { by });
}

export const aBoundedLog = labTest<Raft>({
  id: 'D28',
  title: 'followers catch up across snapshots that servers take by themselves',
  reading: { work: 'ongaro-2014', section: '§5.1' },
  guide:
    'If you keep entries that a snapshot covers, keep SNAPSHOT_AFTER_ENTRIES at most. The snapshot then needs its own index and term: use them in InstallSnapshot and in onStart.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    await appendMany(cluster, 'x', SNAPSHOT_AFTER_ENTRIES - FEW, serversOf(cluster));
    const [behind = ''] = except(cluster, await leaderOf(cluster));
    for (const [key, count] of [
      ['y', 2 * FEW],
      ['z', MANY],
    ] as const) {
      cluster.crash(behind);
      await appendMany(cluster, key, count, except(cluster, behind));
      // A server may take its snapshot a little later.
      await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
      cluster.restart(behind);
      await agreeOn(cluster, append(key, '!'));
    }
    const restart = cluster.acts.findLast(({ kind }) => kind === 'started')?.event ?? 0;
    const isSinceRestart = (act: { node: NodeId; event: number }): boolean =>
      act.node === behind && act.event > restart;
    cluster.expect(
      cluster.outputs('snapshot-installed').some(isSinceRestart),
      `${behind} missed ${MANY} commands, and caught up without output('snapshot-installed', { index })`,
      cluster.outputs('applied').findLast(isSinceRestart),
      `Take a snapshot every ${SNAPSHOT_AFTER_ENTRIES} entries, and keep at most ${SNAPSHOT_AFTER_ENTRIES} of the entries that it covers, also while a follower lacks them. A follower that installs a snapshot says so.`,
    );
    // The invariants compare the results after the restart with those before it.
    for (const server of serversOf(cluster)) cluster.crash(server);
    for (const server of serversOf(cluster)) cluster.restart(server);
    await agreeOn(cluster, append('z', '?'));
  },
});

export const aCommitPassesTheLimit = labTest<Raft>({
  id: 'D31',
  title:
    'a snapshot is taken when one commit passes SNAPSHOT_AFTER_ENTRIES, and has the right term',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'One message may commit many entries, so lastApplied can skip any number. Take a snapshot when lastApplied minus the index of your last snapshot is SNAPSHOT_AFTER_ENTRIES or more.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const behind = 's3';
    const by = except(cluster, behind);
    await cluster.runFor(1);
    cluster.crash(behind);
    await appendMany(cluster, 'x', SNAPSHOT_AFTER_ENTRIES - FEW, by);
    // The snapshot ends in a later term, and a log that keeps covered entries begins in this one.
    for (const server of by) cluster.crash(server);
    for (const server of by) cluster.restart(server);
    const leader = await agreeOn(cluster, append('y', '.'), { by });
    // The first replies are lost, so that a later one commits all commands at once.
    lose(cluster, { to: leader });
    for (let number = 0; number < 2 * FEW; number++) propose(cluster, leader, append('y', number));
    await cluster.runFor(20);
    cluster.heal();
    await agreeOn(cluster, append('y', '!'), { by });
    // A server may take its snapshot a little later.
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    const applied = cluster.outputs('applied').findLast(({ node }) => node === leader);
    cluster.expect(
      cluster.outputs('snapshot-taken').some(({ node }) => node === leader),
      `${leader} has applied index ${applied?.data.index}, and has never taken a snapshot`,
      applied,
    );
    cluster.restart(behind);
    await agreeOn(cluster, append('y', '?'));
  },
});
