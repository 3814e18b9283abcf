// A scene of part E2: the only follower that a leader hears refuses every heartbeat. It needs snapshots and CheckQuorum.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

/** Less than any election timeout. A leader may send the snapshot instead of every other heartbeat. */
const REPLY_EVERY_MS = 2.4 * HEARTBEAT_MS;

export const refusalsCount = labTest<Raft>({
  id: 'E2.28',
  title: 'a leader has heard a follower that refuses its entries',
  reading: { work: 'ongaro-2014', section: '§6.2' },
  guide:
    'For CheckQuorum, every AppendEntriesReply of your term counts, also one with success: false.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    await cluster.runFor(1);
    cluster.crash('s3');
    const leader = await agreeOn(cluster, put('x', 1), { by: except(cluster, 's3') });
    await ask(cluster, leader, { kind: 'take-snapshot' });
    await cluster.runFor(10);
    // Without the snapshot, s3 never catches up.
    lose(cluster, { message: 'InstallSnapshot' });
    cluster.restart('s3');
    await cluster.runFor(REPLY_EVERY_MS);
    for (const other of except(cluster, leader, 's3')) cluster.crash(other);
    propose(cluster, leader, put('x', 2));
    await cluster.runFor(3 * ELECTION_TIMEOUT_MAX_MS);
    const [deposed] = cluster.responses(({ response }) => response.kind === 'deposed');
    if (deposed === undefined) return;
    // A leader that sends s3 only snapshots gets no replies, and may step down.
    const [reply] = cluster.delivered(
      ({ event, atMs, from, message }) =>
        from === 's3' &&
        message.kind === 'AppendEntriesReply' &&
        event < deposed.event &&
        atMs > deposed.atMs - REPLY_EVERY_MS,
    );
    cluster.expect(
      reply === undefined,
      `${leader} stepped down while s3 kept refusing its heartbeats (#${reply?.event}), and two of three servers are a majority`,
      deposed,
    );
  },
});
