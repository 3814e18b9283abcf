// A scene of part E1: a voter asks for pre-votes, hears its leader again, and then gets the late request of that leader's rival.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import {
  holdRequest,
  msUntil,
  outwaitRefusals,
  stand,
  STANDING_MS,
  waitForMessage,
} from '../held-requests.ts';
import { restart } from '../leaderless.ts';
import { lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

export const aVoteOutlivesAPreVote = labTest<Raft>({
  id: 'E1.24',
  title: 'a server that asks for pre-votes and then hears its leader again keeps its vote',
  reading: { work: 'ongaro-2014', section: '§9.6' },
  guide:
    'A round of pre-votes leaves currentTerm and votedFor as they are, when it begins and when it ends. Clear votedFor only when currentTerm grows.',
  run: async (subject) => {
    // The rule of one vote a term is checked below, where the report can name the round of pre-votes.
    const cluster = raftCluster(subject);
    const first = await agreeOn(cluster, put('x', 1));
    const [voter = '', rival = ''] = except(cluster, first);
    await leaveBehind(cluster, voter);
    await stand(cluster, rival, [first, voter]);
    const askedMs = cluster.nowMs + STANDING_MS + 4 * ELECTION_TIMEOUT_MAX_MS;
    holdRequest(cluster, rival, voter, askedMs);
    await stand(cluster, first, [voter]);
    lose(cluster, { from: voter, message: 'AppendEntriesReply' });
    lose(cluster, { from: voter, message: 'RequestVote' });
    await cluster.runFor(HEARTBEAT_MS);
    cluster.resume(voter);
    const what = `${voter}, which hears no leader, asks for pre-votes`;
    const round = await nextSent(cluster, voter, 'RequestVote', what);
    stopClock(cluster, voter);
    cluster.resume(first);
    await waitForMessage(
      cluster,
      { from: first, to: voter, kind: 'AppendEntries' },
      2 * HEARTBEAT_MS,
    );
    stopClock(cluster, first);
    await outwaitRefusals(cluster, voter);
    await cluster.runFor(msUntil(cluster, askedMs + HEARTBEAT_MS));
    const votes = sentIn(actsOf(cluster, voter), 'RequestVoteReply').filter(
      ({ message }) => message.voteGranted && !message.preVote,
    );
    const last = votes.at(-1);
    const other = votes.find(
      ({ to, message }) => message.term === last?.message.term && to !== last.to,
    );
    cluster.expect(
      other === undefined,
      `${voter} voted for ${other?.to} in term ${other?.message.term} (#${other?.event}), asked for pre-votes (#${round.event}), and then voted for ${last?.to} in the same term`,
      last,
      'A server that asks for pre-votes is still in its term, and its vote holds. It also holds when an AppendEntries of the leader ends the round. Clear votedFor only when currentTerm grows.',
    );
  },
});

/**
 * The voter misses an entry, so it refuses the next leader's no-op, which would make the rival's log too old for a vote.
 * Afterwards no server leads, all clocks stand still, and all links work.
 */
async function leaveBehind(cluster: RaftCluster, voter: NodeId): Promise<void> {
  const others = except(cluster, voter);
  stopClock(cluster, voter);
  cutOff(cluster, voter);
  await agreeOn(cluster, put('x', 2), { by: others });
  scatter(cluster);
  restart(cluster, ...others);
  for (const server of others) stopClock(cluster, server);
  await cluster.runFor(HEARTBEAT_MS);
  cluster.heal();
}
