// A scene of part B that checks the end of a log after a conflict (§5.3).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, latestLeader, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';

export const aConflictDeletesTheRest = labTest<Raft>({
  id: 'B17',
  title: 'a follower deletes a conflicting entry and all entries after it',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'If an entry conflicts with a new one, cut the log off there with truncateAfter(…), and then append the new entries. RequestVote names the index and the term of the last entry.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const old = await agreeOn(cluster, put('x', 1));
    cutOff(cluster, old);
    for (let number = 0; number < 6; number++) propose(cluster, old, put('x', `lost ${number}`));
    await agreeOn(cluster, put('x', 2), { by: except(cluster, old) });
    cluster.heal();
    await agreeOn(cluster, put('x', 3));
    // A leader would not ask for votes.
    if (latestLeader(cluster) === old) return;
    const applied = cluster.need(
      cluster.outputs('applied').findLast(({ node }) => node === old),
      `${old} has applied no command`,
    );
    const { index, term } = applied.data;
    cutOff(cluster, old);
    const asked = await nextSent(
      cluster,
      old,
      'RequestVote',
      `${old}, which is cut off, asks for votes`,
    );
    const { lastLogIndex, lastLogTerm } = asked.message;
    cluster.expect(
      lastLogTerm >= term && lastLogIndex >= index,
      `${old} has applied an entry of term ${term} at index ${index} (#${applied.event}), and now says that its log ends with an entry of term ${lastLogTerm} at index ${lastLogIndex}` +
        (lastLogIndex > index ? ': it has kept old entries after the conflict' : ''),
      asked,
    );
  },
});
