// Makes a chosen server the leader, by cutting links so that no other server can reach a majority.

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS } from '../given.ts';
import { Chronicle } from './chronicle.ts';
import { notCrowned } from './causes/election-causes.ts';
import { agreeOn, LEADER_WITHIN_MS } from './cluster-scenes.ts';
import { put } from './commands.ts';
import { cutOff, except, type RaftCluster, serversOf } from './raft-cluster.ts';
import { stopClock } from './stopped-clocks.ts';

/**
 * The voters stand for election, too, and each vote for one of them sets the chosen server's timer anew. Without
 * PreVote, it then misses `LEADER_WITHIN_MS` in about one of a thousand runs.
 */
const CROWNED_WITHIN_MS = 3 * LEADER_WITHIN_MS;

/** Cuts all links except those between `centre` and `others`. */
export function connect(cluster: RaftCluster, centre: NodeId, others: readonly NodeId[]): void {
  const isOpen = (from: NodeId, to: NodeId): boolean =>
    (from === centre && others.includes(to)) || (to === centre && others.includes(from));
  cutAllBut(cluster, isOpen);
}

/**
 * Cuts links so that no other server can win, and lets time pass until this server is elected in a new term. Its log
 * must be at least as up-to-date as the voters' logs.
 */
export async function crown(
  cluster: RaftCluster,
  leader: NodeId,
  voters: readonly NodeId[],
): Promise<void> {
  connect(cluster, leader, voters);
  const before = Chronicle.of(cluster).latestReign?.term ?? 0;
  const sinceMs = cluster.nowMs;
  const stopped = new Set<NodeId>();
  const repeaters = watchRepeatedVotes(cluster, leader);
  await cluster.runUntil(
    () => {
      for (const rival of repeaters()) {
        if (!stopped.has(rival)) stopClock(cluster, rival);
        stopped.add(rival);
      }
      const reign = Chronicle.of(cluster).latestReign;
      return reign !== undefined && reign.leader === leader && reign.term > before;
    },
    {
      withinMs: CROWNED_WITHIN_MS,
      what: `${leader} is elected by ${voters.join(', ')}, none of whose logs is more up-to-date`,
      cause: () => notCrowned(cluster, leader, sinceMs),
    },
  );
  for (const rival of stopped) cluster.resume(rival);
}

/**
 * A candidate may repeat its request until its election ends. Each repeated vote sets the voter's timer anew, so the voter never
 * stands. Returns a function that lists the candidates that have got a vote again since its last call.
 */
function watchRepeatedVotes(cluster: RaftCluster, voter: NodeId): () => readonly NodeId[] {
  const terms = new Set<number>();
  let seen = cluster.acts.length;
  return () => {
    const candidates: NodeId[] = [];
    for (; seen < cluster.acts.length; seen++) {
      const act = cluster.acts[seen];
      if (act?.kind !== 'sent' || act.node !== voter) continue;
      const { message, to } = act;
      if (message.kind !== 'RequestVoteReply' || !message.voteGranted || message.preVote) continue;
      if (terms.has(message.term)) candidates.push(to);
      terms.add(message.term);
    }
    return candidates;
  };
}

/** Lets a leader commit, and another one replace it. Returns the first leader, which has not crashed and has kept its fields. */
export async function formerLeader(cluster: RaftCluster): Promise<NodeId> {
  const former = await agreeOn(cluster, put('y', 'of the first leader'));
  cutOff(cluster, former);
  await agreeOn(cluster, put('y', 'of the second leader'), { by: except(cluster, former) });
  cluster.heal();
  return former;
}

/** Advice for a server that leads again, and acts as if it had committed in its new term. */
export const EACH_TERM_COMMITS_ANEW =
  'A server that leads again has to commit an entry of its new term first. If a field says that it has, reset that field after each election.';

/** Deposes a leader: it hears a later term from one follower, or notices that it has lost its majority. */
export async function depose(cluster: RaftCluster, leader: NodeId, other: NodeId): Promise<void> {
  cutAllBut(cluster, (from, to) => from === other && to === leader);
  await cluster.runFor(3 * ELECTION_TIMEOUT_MAX_MS);
}

/**
 * Connects a leader with some followers, both ways. From the repliers, the leader receives only replies, and so no
 * request with a later term.
 */
export function hearOneWay(
  cluster: RaftCluster,
  leader: NodeId,
  followers: readonly NodeId[],
  repliers: readonly NodeId[],
): void {
  cutAllBut(
    cluster,
    (sender, to) =>
      (sender === leader && followers.includes(to)) ||
      (to === leader && [...followers, ...repliers].includes(sender)),
  );
  for (const from of repliers) {
    for (const message of ['RequestVote', 'AppendEntries', 'InstallSnapshot']) {
      const path = { message, from, to: leader, verdict: 'drop' } as const;
      cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...path });
    }
  }
}

function cutAllBut(cluster: RaftCluster, isOpen: (from: NodeId, to: NodeId) => boolean): void {
  cluster.heal();
  const servers = serversOf(cluster);
  const links = servers.flatMap((from) =>
    servers
      .filter((to) => to !== from && !isOpen(from, to))
      .map((to): [NodeId, NodeId] => [from, to]),
  );
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links });
}
