// Scenes of part D about what a server with a snapshot reads from its disk after a restart.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { append, put } from '../commands.ts';
import { electionInvariants } from '../invariants.ts';
import { nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, serversOf } from '../raft-cluster.ts';
import { snapshotsNameTheirTerm } from '../snapshot-rules.ts';

const sentAfterARestart = labTest<Raft>({
  id: 'D29',
  title: 'a restarted server can lead, and send the snapshot that it has read from its disk',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'In onStart, the snapshot on the disk gives you the store, and also the state that you send in InstallSnapshot. Keep that state as a copy that later commands do not change. A follower replaces its store with it.',
  run: async (subject) => {
    // The scene compares the results itself, because it knows where the store has come from.
    const invariants = [snapshotsNameTheirTerm, ...electionInvariants];
    const cluster = raftCluster(subject, { invariants });
    const behind = 's3';
    const by = except(cluster, behind);
    await cluster.runFor(1);
    cluster.crash(behind);
    await agreeOn(cluster, append('x', 'a'), { by });
    for (const server of by) await ask(cluster, server, { kind: 'take-snapshot' });
    for (const server of by) cluster.crash(server);
    for (const server of by) cluster.restart(server);
    // The store of the leader now differs from that of its snapshot.
    await agreeOn(cluster, append('x', 'b'), { by });
    cluster.restart(behind);
    const leader = await agreeOn(cluster, append('x', 'c'));
    const applications = cluster.outputs('applied');
    const own = applications.findLast(({ node }) => node === behind);
    const first = applications.find(({ data }) => data.index === own?.data.index);
    cluster.expect(
      own?.data.result === first?.data.result,
      `${by.join(' and ')} took snapshots and restarted. Then ${behind} caught up with ${leader}, and applied index ${own?.data.index} with the result '${own?.data.result}', where ${first?.node} had '${first?.data.result}'`,
      own,
    );
  },
});

const deletedAfterASnapshot = labTest<Raft>({
  id: 'D30',
  title: 'entries that are deleted after a snapshot stay deleted after a restart',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'After a snapshot, the index of an entry is not its position in log.entries. Write indexes into your records, and repeat a deletion in onStart with truncateAfter(…).',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const old = await agreeOn(cluster, put('x', 1));
    for (const server of serversOf(cluster)) await ask(cluster, server, { kind: 'take-snapshot' });
    cutOff(cluster, old);
    for (let count = 0; count < 8; count++) propose(cluster, old, put('lost', count));
    await agreeOn(cluster, put('x', 2), { by: except(cluster, old) });
    cluster.heal();
    await agreeOn(cluster, put('x', 3));
    // No leader reaches the server from here on, so each RequestVote shows the same log.
    cutOff(cluster, old);
    // A leader that is cut off need not ask for votes.
    if (cluster.outputs('elected').at(-1)?.node === old) return;
    const what = `${old}, which is cut off, asks for votes`;
    const before = await nextSent(cluster, old, 'RequestVote', what);
    cluster.crash(old, { disk: 'kept' });
    cluster.restart(old);
    const after = await nextSent(cluster, old, 'RequestVote', what);
    const endOf = ({ message }: typeof before): string =>
      `index ${message.lastLogIndex} with term ${message.lastLogTerm}`;
    cluster.expect(
      endOf(after) === endOf(before),
      `${old} took a snapshot, and then deleted conflicting entries. Its log ended at ${endOf(before)} (#${before.event}). After a restart, it ends at ${endOf(after)}`,
      after,
    );
  },
});

export const restartedSnapshots: readonly LabTest[] = [sentAfterARestart, deletedAfterASnapshot];
