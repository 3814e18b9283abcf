// A scene of part B: a follower is asked for a command between its vote and the end of the election (§8).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { stand } from '../held-requests.ts';
import { safetyInvariants as invariants } from '../invariants.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

export const aVoteNamesNoLeader = labTest<Raft>({
  id: 'B42',
  title: 'a voter does not name its candidate as the leader',
  reading: { work: 'ongaro-ousterhout-2014', section: '§8' },
  guide:
    "A candidate with your vote may still lose. Take the leader from an AppendEntries of your term, and answer { kind: 'not-leader', leader: null } until one arrives.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const [candidate, voter] = ['s1', 's2'];
    for (const node of cluster.nodes) stopClock(cluster, node);
    await stand(cluster, candidate, except(cluster, candidate));
    lose(cluster, { to: candidate });
    await cluster.runFor(HEARTBEAT_MS);
    const vote = sentIn(actsOf(cluster, voter), 'RequestVoteReply').find(
      ({ message }) => message.voteGranted && !message.preVote,
    );
    if (vote === undefined || cluster.outputs('elected').length > 0) return;
    const asked = await ask(cluster, voter, { kind: 'propose', command: put('x', 1) });
    cluster.expect(
      asked.response?.kind !== 'not-leader' || asked.response.leader !== candidate,
      `${voter} voted for ${candidate} (#${vote.event}), and names it as the leader. The votes were lost, and no server has been elected`,
      asked,
    );
  },
});
