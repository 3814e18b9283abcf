// A scene of part E2: the members change right before a snapshot is due. A log that keeps covered entries then has the
// change twice: in the snapshot, and in those entries (dissertation §5.1).

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, SNAPSHOT_AFTER_ENTRIES } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { sentIn } from '../causes/steps.ts';
import { agreeOn, leaderOf, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { changeMembers } from '../reconfiguration.ts';

/** The change comes this many entries before the snapshot is due. */
const FEW = 3;

export const aChangeBeforeADueSnapshot = labTest<Raft>({
  id: 'E2.40',
  title: 'a snapshot that a server takes by itself has the members at its last index',
  reading: { work: 'ongaro-2014', section: '§5.1' },
  guide:
    'A snapshot has the configuration as of lastApplied. If your log keeps entries that the snapshot covers, it begins earlier: do not take the members from there.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { newcomers: 1, invariants });
    const behind = 's3';
    const by = except(cluster, behind);
    await cluster.runFor(1);
    cluster.crash(behind);
    // After its first snapshot, a log may still begin at index 1. So the change comes before the second one.
    await fillUpTo(cluster, SNAPSHOT_AFTER_ENTRIES + FEW, by);
    const leader = await leaderOf(cluster, { among: by });
    const taken = cluster.outputs('snapshot-taken').findLast(({ node }) => node === leader);
    const due = (taken?.data.index ?? SNAPSHOT_AFTER_ENTRIES) + SNAPSHOT_AFTER_ENTRIES;
    await fillUpTo(cluster, due - FEW, by);
    await changeMembers(cluster, { kind: 'add-server', server: 'n1' });
    await fillUpTo(cluster, due + FEW, by);
    cluster.restart(behind);
    await agreeOn(cluster, put('y', 1), { by: [behind], among: cluster.nodes });
    const change = cluster.need(cluster.outputs('reconfigured')[0], 'n1 is added');
    for (const act of sentIn(cluster, 'InstallSnapshot')) {
      const { lastIncludedIndex: index, members } = act.message;
      cluster.expect(
        index < change.data.index || members?.includes('n1') === true,
        `the entry at index ${change.data.index} added n1 (#${change.event}). ${act.node} then sent a snapshot up to index ${index} with the members ${JSON.stringify(members)}`,
        act,
      );
    }
  },
});

/** Proposes commands until these servers have applied this index, and leaves them the time for a snapshot. */
async function fillUpTo(cluster: RaftCluster, index: number, by: readonly NodeId[]): Promise<void> {
  const leader = await leaderOf(cluster, { among: by });
  const applied = cluster.outputs('applied').at(-1)?.data.index ?? 0;
  for (let next = applied + 1; next < index; next++) propose(cluster, leader, put('x', next));
  await agreeOn(cluster, put('x', `up to ${index}`), { by });
  await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
}
