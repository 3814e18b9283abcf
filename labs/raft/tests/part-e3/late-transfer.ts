// A scene of part E3: TimeoutNow arrives in its own term, after the leader has given up and committed more.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { replicate } from '../entries.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

const LATE_MS = 4 * ELECTION_TIMEOUT_MAX_MS;

export const aTargetFallsBehind = labTest<Raft>({
  id: 'E3.7',
  title: 'the target of a transfer gets no vote with an old log',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    'With transfer: true, a server may vote though it hears a leader. It still compares the logs.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [target = ''] = except(cluster, leader);
    cluster.inject({
      kind: 'rule',
      atMs: cluster.nowMs,
      message: 'TimeoutNow',
      verdict: 'delay',
      byMs: LATE_MS,
    });
    await ask(cluster, leader, { kind: 'transfer-leadership', to: target });
    const [order] = cluster.sent(({ message }) => message.kind === 'TimeoutNow');
    const { atMs } = cluster.need(order, `${leader} sends TimeoutNow to ${target}`);
    // The target is still a follower when the order arrives.
    await cluster.runFor(Math.max(1, atMs + LATE_MS - 2 * HEARTBEAT_MS - cluster.nowMs));
    lose(cluster, { to: target, message: 'AppendEntries' });
    await replicate(cluster, leader, put('x', 2), except(cluster, leader, target));
    const before = cluster.eventCount;
    // The order and the request for votes take 5 ms each.
    await cluster.runFor(Math.max(1, atMs + LATE_MS + 12 - cluster.nowMs));
    const [vote] = cluster.sent(
      ({ event, to, message }) =>
        event > before &&
        to === target &&
        message.kind === 'RequestVoteReply' &&
        message.voteGranted,
    );
    cluster.expect(
      vote === undefined,
      `${vote?.node} has x ← 2 in its log, and voted for ${target}, which lacks it`,
      vote,
    );
    cluster.heal();
    await agreeOn(cluster, put('x', 3));
  },
});
