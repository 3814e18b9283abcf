// A scene of part C: the term of a server changes, and neither its vote nor its log.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';

export const aTermWithoutAVote = labTest<Raft>({
  id: 'C11',
  title: 'a term that a server has only heard of survives a crash',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'Write and sync currentTerm whenever it changes, before you reply: also if you give no vote and take no entry.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    await cluster.runFor(1);
    cluster.crash('s3');
    const by = except(cluster, 's3');
    // The second leader begins at the end of its log, so s3 can take nothing of its first message.
    const first = await agreeOn(cluster, put('x', 1), { by });
    cluster.crash(first);
    cluster.restart(first);
    const leader = await agreeOn(cluster, put('x', 2), { by });
    cluster.restart('s3');
    const reply = await nextSent(cluster, 's3', 'AppendEntriesReply', `s3 replies to ${leader}`);
    cutOff(cluster, 's3');
    cluster.crash('s3');
    cluster.restart('s3');
    const request = await nextSent(
      cluster,
      's3',
      'RequestVote',
      's3, which hears nobody, asks for votes',
    );
    cluster.expect(
      request.message.term > reply.message.term,
      `s3 replied in term ${reply.message.term} (#${reply.event}), restarted, and asks for votes for term ${request.message.term}`,
      request,
    );
  },
});
