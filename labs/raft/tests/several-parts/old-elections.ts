// Scenes in which requests for votes, or votes, arrive after their election (§5.2; dissertation §9.6).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { runUntilSeen } from '../entries.ts';
import { electionInvariants } from '../invariants.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { cutOff, raftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

/** For this long, two servers hold one election after another. */
const ELECTIONS_MS = 10 * ELECTION_TIMEOUT_MAX_MS;
/** The voter's clock is this many times too slow, so several old requests arrive within one timeout. */
const SLOWER = 5;

export const oldRequests = labTest<Raft>({
  id: 'A19',
  title: 'a RequestVote of an earlier term gets no vote, and does not reset the election timer',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.2' },
  guide:
    'Refuse a RequestVote of an earlier term, even if you have not voted in yours. Set votedFor and the election timer only when you grant the vote.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: electionInvariants });
    const byMs = 1.5 * ELECTIONS_MS;
    cluster.inject({
      kind: 'rule',
      atMs: 0,
      message: 'RequestVote',
      to: 's3',
      verdict: 'delay',
      byMs,
    });
    lose(cluster, { message: 'AppendEntries' });
    lose(cluster, { from: 's3' });
    await cluster.runFor(ELECTIONS_MS);
    // s3 learns the latest term from a heartbeat, so its vote in that term is free.
    cluster.heal();
    lose(cluster, { from: 's3' });
    lose(cluster, { to: 's3', message: 'RequestVote' });
    await nextSent(
      cluster,
      's3',
      'AppendEntriesReply',
      's1 or s2 leads, and s3 replies to its heartbeat',
    );
    lose(cluster, {});
    for (const server of ['s1', 's2']) stopClock(cluster, server);
    await cluster.runFor(Math.max(HEARTBEAT_MS, byMs - cluster.nowMs));
    cluster.inject({
      kind: 'clock',
      atMs: cluster.nowMs,
      node: 's3',
      driftPpm: 1e6 / SLOWER - 1e6,
    });
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    const began = cluster.eventCount;
    const waitMs = ELECTION_TIMEOUT_MAX_MS + 2 * HEARTBEAT_MS;
    await cluster.runFor(SLOWER * waitMs);
    const own = cluster.sent(({ node, event }) => node === 's3' && event > began);
    const replies = own.filter(
      ({ message }) => message.kind === 'RequestVoteReply' && !message.preVote,
    );
    const hasVoted = replies.some(({ message }) => 'voteGranted' in message && message.voteGranted);
    if (hasVoted || own.some(({ message }) => message.kind === 'RequestVote')) return;
    const sentence = `s3 has heard no leader for ${waitMs} ms by its own clock, and has not stood for election`;
    // The old requests are the cause only if s3 stands without them.
    cutOff(cluster, 's3');
    const cut = cluster.eventCount;
    await cluster.runFor(SLOWER * waitMs);
    const later = cluster.sent(({ node, event }) => node === 's3' && event > cut);
    cluster.expect(
      later.some(({ message }) => message.kind === 'RequestVote'),
      `${sentence}. Nor has it in another ${waitMs} ms, in which no message reached it`,
      replies.at(-1),
      'The election timer of s3 does not run, or runs for longer than ELECTION_TIMEOUT_MAX_MS. A follower and a candidate always have one: do not cancel it when you refuse a request or step down, and set it again when it fires.',
    );
    cluster.expect(false, `${sentence}. It only refused old requests for its vote`, replies.at(-1));
  },
});

export const aVoteIsNoPreVote = labTest<Raft>({
  id: 'E1.11',
  title: 'a late vote or pre-vote does not count as a pre-vote for the next term',
  reading: { work: 'ongaro-2014', section: '§9.6' },
  guide:
    'Raise your term only after a majority has granted pre-votes for the new term. Count a reply only if its preVote flag fits your phase, and its term is the one that you asked for.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const voters = ['s2', 's3'];
    for (const voter of voters) lose(cluster, { from: voter, message: 'RequestVote' });
    // The pre-vote of s3 for the first election is late, too.
    holdLink(cluster, 's3', 's1');
    await runUntilSeen(
      cluster,
      (act) =>
        act.kind === 'sent' &&
        act.node === 's1' &&
        act.message.kind === 'RequestVote' &&
        !act.message.preVote,
      { withinMs: LEADER_WITHIN_MS, what: 's1 begins an election' },
    );
    const began = cluster.eventCount;
    const [first] = cluster.sent(({ event }) => event === began);
    const term = first?.message.kind === 'RequestVote' ? first.message.term : 0;
    holdLink(cluster, 's2', 's1');
    lose(cluster, { from: 's1' });
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
    cluster.heal();
    lose(cluster, {});
    await cluster.runFor(HEARTBEAT_MS);
    const [again] = cluster.sent(
      ({ node, message }) =>
        node === 's1' && message.kind === 'RequestVote' && !message.preVote && message.term > term,
    );
    cluster.expect(
      again === undefined,
      `s1 began an election in term ${term + 1}, and nobody has granted it a pre-vote for that term`,
      again,
    );
  },
});
