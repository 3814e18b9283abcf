// A scene of part E1: the refusal of a pre-vote always arrives before the pre-vote that completes the majority.

import { labTest, type StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { noElection } from '../causes/election-causes.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, latestLeader, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { restart } from '../leaderless.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

/** Longer than a server may wait for a sync. */
const SLOWER_BY_MS = 15;

export const aRefusalEndsNoPreVote = labTest<Raft>({
  id: 'E1.22',
  title: 'a refusal does not end a round of pre-votes',
  reading: { work: 'ongaro-2014', section: '§9.6' },
  guide:
    'A pre-vote needs a majority, and not everybody. After a refusal that brings no later term, go on counting.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const old = await agreeOn(cluster, put('x', 1));
    const [candidate = '', voter = ''] = except(cluster, old);
    // The old leader gets the longest log, so it refuses the candidate.
    cutOff(cluster, old);
    propose(cluster, old, put('x', 2));
    await cluster.runFor(2 * SLOWER_BY_MS);
    restart(cluster, old);
    await cluster.runFor(10);
    cluster.heal();
    for (const from of [old, voter]) lose(cluster, { from, message: 'RequestVote' });
    const slow = { from: voter, to: candidate, verdict: 'delay', byMs: SLOWER_BY_MS } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...slow });
    const since = cluster.eventCount;
    await cluster.runUntil(() => latestLeader(cluster) === candidate, {
      withinMs: LEADER_WITHIN_MS,
      what: `${voter} elects ${candidate}, which ${old} refuses`,
      cause: () => unusedPreVote(cluster, candidate, since) ?? noElection(cluster, [candidate]),
    });
  },
});

/** A candidate that has had a refusal and a pre-vote, and has begun no election. */
function unusedPreVote(
  cluster: RaftCluster,
  candidate: NodeId,
  since: number,
): StallCause<Raft> | undefined {
  const own = actsOf(cluster, candidate, since);
  if (sentIn(own, 'RequestVote').some(({ message }) => !message.preVote)) return undefined;
  const replies = gotIn(own, 'RequestVoteReply');
  const at = replies.findLast(({ message }) => message.preVote && message.voteGranted);
  if (at === undefined) return undefined;
  const refusal = replies.findLast(
    ({ event, message }) => event < at.event && !message.voteGranted,
  );
  return (
    refusal && {
      sentence: `${refusal.from} refused ${candidate} a pre-vote (#${refusal.event}), and then ${at.from} granted one (#${at.event}). With its own, ${candidate} had two of three, and it began no election`,
      at,
      advice:
        'A refusal of your own term changes nothing: stay in your round of pre-votes, and begin the election when a majority has granted one.',
    }
  );
}
