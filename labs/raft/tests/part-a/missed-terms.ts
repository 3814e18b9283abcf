// Scenes of part A: a server learns that the others have gone on without it.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { Chronicle } from '../chronicle.ts';
import { leaderOf } from '../cluster-scenes.ts';
import { electionInvariants as invariants } from '../invariants.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock, untilItStands } from '../stopped-clocks.ts';
import { TOO_EARLY_MS } from '../too-early.ts';
import { askADeposedLeader } from './freed-vote.ts';
import { deposeByOneRequest } from './first-of-a-term.ts';

const reading = { work: 'ongaro-ousterhout-2014', section: 'Figure 2, Rules for Servers' };

const KINDS = ['RequestVote', 'RequestVoteReply', 'AppendEntries', 'AppendEntriesReply'] as const;

const MISSED_TERMS = 25;

const SET_THE_TIMER =
  'A leader that steps down sets its election timer, whichever message has brought the later term.';

const aLateRefusal = labTest<Raft>({
  id: 'A25',
  title:
    'a server whose role has changed takes the term of a late reply, and has an election timer',
  reading,
  guide:
    'Look at the term of a reply before you look at your role. If it is later than yours, take it and become a follower.',
  run: async (subject, { seed }) => {
    await refuseALeader(raftCluster(subject, { invariants }));
    await refuseAFollower(raftCluster(subject, { invariants }));
    for (const kind of ['RequestVote', 'AppendEntries'] as const)
      await deposeByOneRequest(raftCluster(subject, { invariants }), kind);
    // The deposed leader may begin a term of its own before the request arrives. Then the round shows nothing.
    for (let round = 0; round < 2; round++)
      await askADeposedLeader(raftCluster(subject, { seed: seed + round, invariants }));
  },
});

/** A leader gets the reply to a RequestVote of its election. */
async function refuseALeader(cluster: RaftCluster): Promise<void> {
  const old = 's1';
  const others = except(cluster, old);
  for (const server of others) stopClock(cluster, server);
  await untilItStands(cluster, old, others);
  holdLink(cluster, old, 's3');
  cluster.resume('s2');
  if ((await leaderOf(cluster)) !== old) return;
  // With its clock stopped, the old leader does not notice that it has lost its majority.
  stopClock(cluster, old);
  const ranMs = cluster.nowMs - (sentIn(actsOf(cluster, old), 'RequestVote')[0]?.atMs ?? 0);
  lose(cluster, { from: old });
  lose(cluster, { to: old });
  cluster.resume('s3');
  await leaderOf(cluster, { among: others });
  await releaseRefusal(cluster, old, 'RequestVoteReply', ranMs);
}

/** A follower gets the reply to a heartbeat that it sent as a leader. */
async function refuseAFollower(cluster: RaftCluster): Promise<void> {
  const old = await leaderOf(cluster);
  const others = except(cluster, old);
  for (const server of others) holdLink(cluster, old, server);
  await leaderOf(cluster, { among: others });
  await cluster.runFor(HEARTBEAT_MS);
  stopClock(cluster, old);
  lose(cluster, { to: old });
  await passTerms(cluster, 2);
  await releaseRefusal(cluster, old, 'AppendEntriesReply');
}

/**
 * The held requests of a server with a stopped clock arrive. It hears only their replies, and then stands for election.
 *
 * @param ranMs how long its clock has run since its first candidacy. Its election timer may have run for so long already.
 */
async function releaseRefusal(
  cluster: RaftCluster,
  server: NodeId,
  kind: 'RequestVoteReply' | 'AppendEntriesReply',
  ranMs = Infinity,
): Promise<void> {
  const since = cluster.eventCount;
  cluster.heal();
  for (const message of KINDS) if (message !== kind) lose(cluster, { to: server, message });
  await cluster.runFor(HEARTBEAT_MS);
  const [at] = gotIn(actsOf(cluster, server, since), kind);
  // From part E1 on, a server that hears its leader may ignore a RequestVote.
  if (at === undefined) return;
  cluster.resume(server);
  const resumedMs = cluster.nowMs;
  const sentence = `${server} had led, and got ${kind} of term ${at.message.term} (#${at.event})`;
  const what = `${server}, which hears no leader, asks for votes`;
  const asked = await nextSent(cluster, server, 'RequestVote', what, () => ({
    sentence,
    at,
    advice: SET_THE_TIMER,
  }));
  cluster.expect(
    asked.message.term > at.message.term,
    `${sentence}. Now it asks for votes for term ${asked.message.term}`,
    asked,
  );
  const waitedMs = Math.round(asked.atMs - resumedMs);
  cluster.expect(
    ranMs + waitedMs >= TOO_EARLY_MS,
    `${sentence}. It stands for election only ${waitedMs} ms later by its own clock`,
    asked,
    'A leader that steps down sets its election timer to a time drawn between ELECTION_TIMEOUT_MIN_MS and ELECTION_TIMEOUT_MAX_MS. Its heartbeat timer starts no election.',
  );
}

/** Loses all heartbeats, so that one election follows another. It never fails. */
async function passTerms(cluster: RaftCluster, count: number): Promise<void> {
  lose(cluster, { message: 'AppendEntries' });
  const latestTerm = (): number => Chronicle.of(cluster).latestReign?.term ?? 0;
  const goal = latestTerm() + count;
  for (let waits = 0; waits < 3 * count && latestTerm() < goal; waits++)
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
}

const manyTerms = labTest<Raft>({
  id: 'A26',
  title: 'a server that has missed many terms takes the latest one',
  reading,
  guide:
    'Take a later term however far it is ahead of yours. Any number of elections may pass while a server is cut off.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const late = 's3';
    stopClock(cluster, late);
    cutOff(cluster, late);
    await leaderOf(cluster, { among: except(cluster, late) });
    await passTerms(cluster, MISSED_TERMS);
    cluster.heal();
    cluster.resume(late);
    await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
    const [heard] = gotIn(actsOf(cluster, late), 'AppendEntries');
    if (heard === undefined) return;
    await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
    const { term } = heard.message;
    cluster.expect(
      cluster.sent(
        ({ node, message }) => node === late && 'term' in message && message.term >= term,
      ).length > 0,
      `${late} got AppendEntries of term ${term} from ${heard.from}, and has sent no message of that term or a later one`,
      heard,
    );
  },
});

export const missedTerms: readonly LabTest[] = [aLateRefusal, manyTerms];
