// A scene of part F2: a new leader's first messages are lost, so a regular heartbeat confirms a read before anything is committed.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';

export const aSlowFirstCommit = labTest<Raft>({
  id: 'F2.37',
  title: "a read by index waits for a new leader's first commit, also if its round is confirmed",
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'A refusal confirms a round, too, and commits nothing. So a read needs both: a confirmed round, and a committed entry of your own term. Until then your commitIndex may be behind.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const old = await agreeOn(cluster, put('x', 1));
    const [behind = '', next = ''] = except(cluster, old);
    cutOff(cluster, behind);
    await agreeOn(cluster, put('x', 2), { by: [old] });
    // The next leader does not learn that x ← 2 is committed.
    cluster.heal();
    cutOff(cluster, old);
    await runUntilSeen(cluster, (act) => act.kind === 'output' && act.output === 'elected', {
      withinMs: LEADER_WITHIN_MS,
      what: `${next} is elected`,
    });
    const links: [NodeId, NodeId][] = [[next, behind]];
    cluster.inject({ kind: 'cut', atMs: cluster.nowMs, forMs: HEARTBEAT_MS / 2, links });
    const read = cluster.request(next, { kind: 'read', key: 'x', by: 'index' });
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    const { response } = read;
    cluster.expect(
      response?.kind !== 'applied' || response.result === '2',
      `${old} has applied x ← 2. The first messages of the next leader, ${next}, were lost. It answered a read by index with ${JSON.stringify(response)}`,
      read,
    );
  },
});
