// A scene of part A that checks the terms in messages (§5.1).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { leaderOf } from '../cluster-scenes.ts';
import { electionInvariants } from '../invariants.ts';
import { holdLink, lose } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const termNumbers = labTest<Raft>({
  id: 'A18',
  title: 'terms count up from 1, and a heartbeat of an earlier term gets a reply',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.1' },
  guide:
    'currentTerm begins at 0, and a candidate adds one to it. Refuse an AppendEntries of an earlier term with a reply that has your term.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: electionInvariants });
    const old = await leaderOf(cluster);
    const rest = except(cluster, old);
    for (const server of rest) holdLink(cluster, old, server);
    lose(cluster, { to: old });
    await leaderOf(cluster, { among: rest });
    let highest = 0;
    for (const act of cluster.sent()) {
      if (act.message.kind !== 'RequestVote' || act.message.preVote) continue;
      const { term } = act.message;
      cluster.expect(
        term <= highest + 1,
        `${act.node} began an election in term ${term}, and term ${highest + 1} has had none`,
        act,
        'currentTerm begins at 0, and a candidate adds one to it.',
      );
      highest = Math.max(highest, term);
    }
    const healed = cluster.eventCount;
    cluster.heal();
    await cluster.runFor(HEARTBEAT_MS);
    const [stale] = cluster.delivered(
      ({ event, from, message }) =>
        event > healed && from === old && message.kind === 'AppendEntries',
    );
    if (stale === undefined) return;
    const replies = cluster.sent(
      ({ event, node, to, message }) =>
        event > healed &&
        node === stale.node &&
        to === old &&
        message.kind === 'AppendEntriesReply',
    );
    cluster.expect(
      replies.length > 0,
      `${stale.node} got an AppendEntries of an earlier term from ${old}, and did not reply`,
      stale,
      'Reply with success: false and your term. The sender learns from it that it leads no longer.',
    );
  },
});
