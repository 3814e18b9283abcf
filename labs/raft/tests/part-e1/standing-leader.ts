// A scene of part E1: a follower hears its leader, and at once gets that leader's request for votes in a later term.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { agreeOn, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { restart } from '../leaderless.ts';
import { holdLink, lose } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const aHeardLeaderStands = labTest<Raft>({
  id: 'E1.23',
  title: 'a follower that has just heard its leader gives no vote to that leader either',
  reading: { work: 'ongaro-2014', section: '§4.2.3' },
  guide:
    'First make E1.9 pass. While you hear your leader, refuse votes and pre-votes, whoever asks for them.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [voter = '', other = ''] = except(cluster, leader);
    const keepTheVoterInItsTerm = (): void => {
      lose(cluster, { from: voter });
      lose(cluster, { from: other, message: 'RequestVote' });
    };
    keepTheVoterInItsTerm();
    holdLink(cluster, leader, voter);
    await cluster.runFor(2 * HEARTBEAT_MS);
    restart(cluster, leader);
    await runUntilSeen(
      cluster,
      (act) =>
        act.kind === 'sent' &&
        act.node === leader &&
        act.message.kind === 'RequestVote' &&
        !act.message.preVote,
      {
        withinMs: LEADER_WITHIN_MS,
        what: `${leader} has restarted, gets the pre-vote of ${other}, and begins an election`,
      },
    );
    // The held heartbeats arrive, and then the requests. The leader cannot win meanwhile.
    const healed = cluster.eventCount;
    cluster.heal();
    keepTheVoterInItsTerm();
    lose(cluster, { from: other });
    await cluster.runFor(HEARTBEAT_MS);
    const heard = sentIn(actsOf(cluster, voter, healed), 'AppendEntriesReply').find(
      ({ message }) => message.success,
    );
    // A server without PreVote is in a later term by now. E1.1 reports that.
    if (heard === undefined) return;
    const { term } = heard.message;
    const wrong = sentIn(actsOf(cluster, voter, heard.event), 'RequestVoteReply').find(
      ({ event, message }) => event > heard.event && message.term > term,
    );
    if (wrong === undefined) return;
    const { voteGranted, preVote, term: later } = wrong.message;
    const deed = voteGranted
      ? `granted ${leader} a ${preVote ? 'pre-vote' : 'vote'} for term ${later}`
      : `refused ${leader} with term ${later}, which only a request for votes had named`;
    cluster.expect(
      false,
      `${voter} replied to a late heartbeat of ${leader}, its leader in term ${term} (#${heard.event}). Before ELECTION_TIMEOUT_MIN_MS had passed, it ${deed}`,
      wrong,
      'For ELECTION_TIMEOUT_MIN_MS after you have heard your leader, refuse votes and pre-votes, and keep your term. That holds for every candidate, also for that leader.',
    );
  },
});
