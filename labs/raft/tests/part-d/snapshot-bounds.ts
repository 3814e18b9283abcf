// A scene of part D that checks when a snapshot is taken, and how far it goes (§7).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS, SNAPSHOT_AFTER_ENTRIES } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { idleAfterSnapshots } from './idle-leader.ts';

export const snapshotBounds = labTest<Raft>({
  id: 'D17',
  title:
    'a snapshot covers only what is applied, is due after SNAPSHOT_AFTER_ENTRIES entries, and stops no heartbeat',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'lastApplied begins at 0, and a snapshot ends there. Take one as soon as lastApplied - snapshotIndex is SNAPSHOT_AFTER_ENTRIES or more.',
  run: async (subject) => {
    await checkBounds(raftCluster(subject, { invariants: contractInvariants }));
    await idleAfterSnapshots(raftCluster(subject, { invariants: contractInvariants }));
  },
});

async function checkBounds(cluster: RaftCluster): Promise<void> {
  const early = cluster.request('s1', { kind: 'take-snapshot' });
  await cluster.runUntil(() => early.answered, {
    withinMs: LEADER_WITHIN_MS,
    what: 's1 answers to take-snapshot',
    cause: () => ({
      sentence: 's1 had applied nothing when it was asked',
      at: cluster.acts.find(({ kind }) => kind === 'requested'),
      advice:
        "Every server answers take-snapshot, also if it has applied nothing since its last snapshot. The answer is { kind: 'snapshot-taken', index: lastApplied }.",
    }),
  });
  const index = early.response?.kind === 'snapshot-taken' ? early.response.index : 0;
  cluster.expect(
    index === 0,
    `s1 has an empty log, and answers that its snapshot goes up to index ${index}`,
    early,
  );
  // The leader never hears from s3, so its nextIndex for s3 may fall behind the snapshot.
  cluster.crash('s3');
  const by = except(cluster, 's3');
  await agreeOn(cluster, put('x', 'first'), { by });
  const leader = await agreeOn(cluster, put('x', 'second'), { by });
  await ask(cluster, leader, { kind: 'take-snapshot' });
  const taken = cluster.eventCount;
  for (let number = 1; number < SNAPSHOT_AFTER_ENTRIES; number++)
    propose(cluster, leader, put('x', number));
  await agreeOn(cluster, put('x', 'last'), { by });
  await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
  cluster.expect(
    cluster.outputs('snapshot-taken').some(({ node, event }) => node === leader && event > taken),
    `${leader} has applied ${SNAPSHOT_AFTER_ENTRIES} commands since its last snapshot (#${taken}), and has not taken another`,
    cluster.outputs('applied').findLast(({ node }) => node === leader),
  );
  // Now the log goes on after lastApplied.
  propose(cluster, leader, put('x', 'open'));
  const late = await ask(cluster, leader, { kind: 'take-snapshot' });
  await cluster.runFor(HEARTBEAT_MS);
  if (late.response?.kind !== 'snapshot-taken') return;
  const answered = late.response.index;
  const covered =
    cluster.outputs('snapshot-taken').findLast(({ node }) => node === leader)?.data.index ?? 0;
  cluster.expect(
    answered <= covered,
    `${leader} answered take-snapshot with index ${answered}, and its last output('snapshot-taken', …) has index ${covered}`,
    late,
    'The answer and the output both have the last index that the snapshot covers: lastApplied, not the end of the log.',
  );
}
