// A scene of part B: a leader that goes back over a whole term, and limits its messages, sends only entries that its follower has.

import { explained, labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOnMany, BACKLOG_WITHIN_MS } from '../backlog.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';
import { uncheckedCommit } from '../causes/unchecked-commit.ts';

/** More entries than a leader with a limit of 64 sends in one message. */
const SHARED = 70;

const scene = labTest<Raft>({
  id: 'B35',
  title: 'a message that ends before a conflict commits nothing after its last entry',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, AppendEntries RPC' },
  guide:
    'Limit leaderCommit to prevLogIndex plus the number of entries, also in a message that has entries. Your log may go on with entries that the leader lacks.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const old = await agreeOnMany(cluster, 'x', SHARED);
    cutOff(cluster, old);
    for (let count = 0; count < 4; count++) propose(cluster, old, put('lost', count));
    stopClock(cluster, old);
    const second = await agreeOn(cluster, put('y', 1), { by: except(cluster, old) });
    // The third leader knows that the command is committed, and begins among the lost entries.
    cluster.heal();
    cutOff(cluster, second);
    cluster.resume(old);
    await agreeOn(cluster, put('y', 2), {
      by: except(cluster, second),
      withinMs: BACKLOG_WITHIN_MS,
    });
  },
});

export const knownEntriesBeforeAConflict = explained([scene], uncheckedCommit);
