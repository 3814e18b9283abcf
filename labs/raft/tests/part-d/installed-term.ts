// A scene of part D: the first message that a follower gets in a term is InstallSnapshot. It replies, and restarts.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { waitForMessage } from '../held-requests.ts';
import { restart } from '../leaderless.ts';
import { lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

export const aTermInASnapshot = labTest<Raft>({
  id: 'D54',
  title: 'a term that came with InstallSnapshot survives a restart',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'First make C11 and D3 pass. One InstallSnapshot may change both the term and the log. Write both, and sync before you reply.',
  run: async (subject) => {
    const cluster = raftCluster(subject);
    const first = await agreeOn(cluster, put('x', 1));
    const [follower = ''] = except(cluster, first);
    stopClock(cluster, follower);
    cutOff(cluster, follower);
    restart(cluster, first);
    const leader = await agreeOn(cluster, put('x', 2), { by: except(cluster, follower) });
    // The snapshot makes the leader's nextIndex too old, although the follower has refused nothing.
    cluster.heal();
    cluster.inject({
      kind: 'cut',
      atMs: cluster.nowMs,
      forMs: HEARTBEAT_MS,
      links: [[leader, follower]],
    });
    lose(cluster, { to: follower, message: 'AppendEntries' });
    await cluster.runFor(HEARTBEAT_MS);
    await ask(cluster, leader, { kind: 'take-snapshot' });
    propose(cluster, leader, put('x', 3));
    await waitForMessage(
      cluster,
      { from: follower, to: leader, kind: 'InstallSnapshotReply' },
      4 * HEARTBEAT_MS,
    );
    const own = actsOf(cluster, follower);
    const [snapshot] = gotIn(own, 'InstallSnapshot');
    const [reply] = sentIn(own, 'InstallSnapshotReply');
    // A correct leader may send its snapshot only after a refusal. Then the scene cannot be played.
    if (snapshot === undefined || reply === undefined) return;
    cutOff(cluster, follower);
    cluster.resume(follower);
    restart(cluster, follower);
    const what = `${follower}, which hears nobody, asks for votes`;
    const request = await nextSent(cluster, follower, 'RequestVote', what);
    const { term } = reply.message;
    cluster.expect(
      request.message.term > term,
      `${follower} replied to an InstallSnapshot in term ${term} (#${reply.event}), restarted, and asks for votes for term ${request.message.term}: it has lost the term that came with the snapshot (#${snapshot.event})`,
      request,
      'The record of an installed snapshot replaces all earlier records. So it needs currentTerm as it is after this message, which may have raised it. Sync before you reply, and read the term from that record in onStart.',
    );
  },
});
