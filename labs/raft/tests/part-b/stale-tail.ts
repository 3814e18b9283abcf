// A scene of part B: a heartbeat matches the start of a log that goes on with entries of an earlier leader (§5.3).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn, leaderOf, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';

const LOST_COMMANDS = 5;

export const aStaleTail = labTest<Raft>({
  id: 'B39',
  title: 'a follower acknowledges no entry that its leader has not sent',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'Reply with matchIndex = prevLogIndex + entries.length, not with your last index. The entries after that index may be those of an earlier leader.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const old = await agreeOn(cluster, put('x', 1));
    cutOff(cluster, old);
    for (let count = 0; count < LOST_COMMANDS; count++) propose(cluster, old, put('x', 'lost'));
    await leaderOf(cluster, { among: except(cluster, old) });
    cluster.heal();
    // No command is proposed, because its entry would delete the lost ones.
    const findWrongReply = () => {
      let agreed = 0;
      for (const act of cluster.acts) {
        if (act.node !== old) continue;
        if (act.kind === 'output' && act.output === 'applied') {
          agreed = Math.max(agreed, act.data.index);
        } else if (act.kind === 'delivered' && act.message.kind === 'AppendEntries') {
          agreed = Math.max(agreed, act.message.prevLogIndex + act.message.entries.length);
        } else if (act.kind === 'sent' && act.message.kind === 'AppendEntriesReply') {
          if (act.message.success && act.message.matchIndex > agreed)
            return { act, agreed, matchIndex: act.message.matchIndex };
        }
      }
      return undefined;
    };
    const untilMs = cluster.nowMs + 4 * HEARTBEAT_MS;
    // The run ends before the leader acts on the reply, which breaks a more general rule.
    await cluster.runUntil(() => findWrongReply() !== undefined || cluster.nowMs >= untilMs, {
      withinMs: 20 * HEARTBEAT_MS,
      what: 'the leader keeps sending heartbeats',
    });
    const wrong = findWrongReply();
    cluster.expect(
      wrong === undefined,
      `${old} replied matchIndex ${wrong?.matchIndex}, but the messages of ${wrong?.act.to} reach only index ${wrong?.agreed}. The later entries of ${old} are commands that no other server has`,
      wrong?.act,
    );
  },
});
