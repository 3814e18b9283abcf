// A scene of part F2 in which a server leads twice, and a heartbeat of its first term arrives in its second one.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';

/** Long enough for an election and a command. */
const HEARTBEAT_TAKES_MS = 2 * ELECTION_TIMEOUT_MAX_MS;

export const aLateHeartbeat = labTest<Raft>({
  id: 'F2.14',
  title: 'the refusal of a heartbeat of an earlier term confirms no read',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'The refusal has the present term, but the round of the old heartbeat may be higher than any round of this term. Leave round out when you refuse an AppendEntries for its term.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    // The first term is longer than the second, so its rounds have higher numbers.
    await cluster.runFor(2 * HEARTBEAT_TAKES_MS);
    const slow = { message: 'AppendEntries', nth: 1, verdict: 'delay' } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...slow, byMs: HEARTBEAT_TAKES_MS });
    const late = await nextSent(cluster, leader, 'AppendEntries', `${leader} sends a heartbeat`);
    for (const from of except(cluster, leader)) lose(cluster, { from, message: 'RequestVote' });
    cluster.crash(leader);
    cluster.restart(leader);
    await cluster.runFor(HEARTBEAT_TAKES_MS + HEARTBEAT_MS);
    await agreeOn(cluster, put('x', 2));
    cutOff(cluster, leader);
    const read = cluster.request(leader, { kind: 'read', key: 'x', by: 'index' });
    await cluster.runFor(HEARTBEAT_MS);
    const arrival = cluster.delivered(({ sentBy }) => sentBy === late.event).at(-1);
    const [reply] = cluster.delivered(({ sentBy }) => sentBy === arrival?.event);
    cluster.expect(
      read.response?.kind !== 'applied',
      `${leader} is cut off from all others, and answered a read by read index` +
        (reply === undefined
          ? ''
          : `. Before that, it got a reply (#${reply.event}) to a heartbeat of its earlier term (#${late.event})`),
      read,
    );
  },
});
