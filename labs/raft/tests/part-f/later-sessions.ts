// Scenes of part F for the sessions of the commands that follow a snapshot.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { Chronicle } from '../chronicle.ts';
import { doneWith, getDone } from '../client-scenes.ts';
import { agreeOn, ask, leaderOf } from '../cluster-scenes.ts';
import { append, get, put, told } from '../commands.ts';
import { leaveBehind } from '../late-snapshot.ts';
import { restart } from '../leaderless.ts';
import { lose, nextSent } from '../next-message.ts';
import { cutOff, raftCluster, serversOf } from '../raft-cluster.ts';

const aCommandAfterTheSnapshot = labTest<Raft>({
  id: 'F.26',
  title: 'the snapshot that a leader sends has no session of a later command',
  reading: { work: 'ongaro-2014', section: '§5.1, Snapshotting memory-based state machines' },
  guide:
    'Send the sessions as they were at lastIncludedIndex, like the store. Copy each of them when you take the snapshot: with a later sequence number, the follower takes a new command for a retry.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
    await getDone(cluster, 'c1', put('z', 'a'));
    const { behind } = await leaveBehind(cluster);
    cutOff(cluster, behind);
    const command = append('z', 'b');
    await getDone(cluster, 'c1', command);
    cluster.heal();
    await agreeOn(cluster, put('y', 'after the command'));
    const installed = cluster.outputs('snapshot-installed').findLast(({ node }) => node === behind);
    cluster.expect(
      Chronicle.of(cluster).appliersOf(command).has(behind),
      `${behind} installed a snapshot up to index ${installed?.data.index}. Then it left out ${told(command)} of c1, which comes after that index, and applied a later command`,
      installed,
    );
  },
});

const anEntryAfterASnapshot = labTest<Raft>({
  id: 'F.27',
  title: 'the entries after a snapshot keep their sessions on the disk',
  reading: { work: 'ongaro-2014', section: '§6.3, Implementing linearizable semantics' },
  guide:
    'The record of a snapshot has the entries that stay in the log. Write each of them whole, with its session, and read it so in onStart.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
    await getDone(cluster, 'c1', put('x', 'a'));
    const leader = await agreeOn(cluster, put('y', 1));
    lose(cluster, { message: 'AppendEntriesReply' });
    const command = append('x', 'b');
    const asked = cluster.request('c1', command);
    await nextSent(cluster, 'c1', 'ClientCommand', 'c1 sends its command');
    await cluster.runFor(1.5 * HEARTBEAT_MS);
    lose(cluster, { from: 'c1' });
    for (const server of serversOf(cluster)) await ask(cluster, server, { kind: 'take-snapshot' });
    const taken = cluster.outputs('snapshot-taken').findLast(({ node }) => node === leader);
    restart(cluster, ...serversOf(cluster));
    cluster.heal();
    await leaderOf(cluster);
    await doneWith(cluster, asked, command);
    const value = await getDone(cluster, 'c1', get('x'));
    cluster.expect(
      value === 'ab',
      `c1 asked to append b to 'a'. Before that was committed, all servers took a snapshot and restarted. c1 asked again, and now x holds '${value}'`,
      taken,
    );
  },
});

export const laterSessions: readonly LabTest[] = [aCommandAfterTheSnapshot, anEntryAfterASnapshot];
