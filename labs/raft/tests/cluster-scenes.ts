// Steps that the scenes of this lab share: wait for a leader, propose a command, and agree on it.
//
// Scenes judge only messages, answers, outputs and disk writes. They recognise a command by its value and never by its index,
// because a leader may append entries of its own.

import type { Liveness, SceneCase } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, Raft, Request } from '../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, majority } from '../given.ts';
import { Chronicle } from './chronicle.ts';
import { told } from './commands.ts';
import { type Asked, type RaftCluster, serversOf } from './raft-cluster.ts';
import { noElection } from './causes/election-causes.ts';
import { stuckFollower, missedCommit } from './causes/stall-causes.ts';

/**
 * Time limit for an election in a healthy cluster. An election takes up to 300 ms, and less than one in three is split. So
 * fifteen split votes in a row occur in fewer than one of a million runs.
 */
export const LEADER_WITHIN_MS = 15 * ELECTION_TIMEOUT_MAX_MS;

/** Time limit for agreement on a command, with an election before it. */
const AGREEMENT_WITHIN_MS = LEADER_WITHIN_MS + 2000;

/** The leader of the latest term; undefined before the first election, and after that leader has crashed. */
export function latestLeader(cluster: RaftCluster): NodeId | undefined {
  const reign = Chronicle.of(cluster).latestReign;
  return reign === undefined || reign.isOver ? undefined : reign.leader;
}

/** The latest leader, once a majority of the members has heard of it in its term. */
function establishedLeader(cluster: RaftCluster): NodeId | undefined {
  const { latestReign: reign, members } = Chronicle.of(cluster);
  if (reign === undefined || reign.isOver) return undefined;
  const heard = members.filter((member) => reign.followers.has(member)).length;
  return heard >= majority(members.length) ? reign.leader : undefined;
}

/**
 * Lets time pass until one of these servers is the leader of the latest term and a majority of the cluster has heard from it.
 * Without faults, such a leader stays.
 *
 * @param options.among the servers that may lead; default: all
 */
export async function leaderOf(
  cluster: RaftCluster,
  options: { among?: readonly NodeId[]; withinMs?: number; what?: string } = {},
): Promise<NodeId> {
  const { among = serversOf(cluster), withinMs = LEADER_WITHIN_MS } = options;
  const { what = `one of ${among.join(', ')} is elected, and a majority hears of it` } = options;
  let leader: NodeId | undefined;
  await cluster.runUntil(
    () => {
      leader = establishedLeader(cluster);
      return leader !== undefined && among.includes(leader);
    },
    { withinMs, what, cause: () => noElection(cluster, among) ?? stuckFollower(cluster, among) },
  );
  return cluster.need(leader, what);
}

/** After healing: one leader, which all servers have followed for some time. */
export const allFollowOne: Liveness<Raft> = {
  goal: (cluster) => {
    const reign = Chronicle.of(cluster).latestReign;
    if (reign === undefined || reign.isOver) return false;
    const isOld = cluster.nowMs - reign.election.atMs >= ELECTION_TIMEOUT_MAX_MS;
    return isOld && reign.followers.size === serversOf(cluster).length;
  },
  withinMs: 2 * LEADER_WITHIN_MS,
  what: `all servers follow one leader, and have done so for ${ELECTION_TIMEOUT_MAX_MS} ms`,
};

/**
 * Sends each operation of a property to all servers, because only the leader takes a command. With two leaders, a command may
 * be applied twice. The property has to allow this.
 */
export function askEverybody(cluster: RaftCluster, { operations }: SceneCase<Raft>): void {
  for (const { node, request, atMs } of operations) {
    for (const server of serversOf(cluster)) {
      if (server !== node) cluster.request(server, request, { atMs });
    }
  }
}

/** Asks a server to replicate a command, and goes on without waiting. */
export function propose(cluster: RaftCluster, server: NodeId, command: Command): Asked {
  return cluster.request(server, { kind: 'propose', command });
}

/** Asks a server for something, and lets time pass until it has answered. */
export async function ask(
  cluster: RaftCluster,
  server: NodeId,
  request: Request,
  withinMs = AGREEMENT_WITHIN_MS,
): Promise<Asked> {
  const operation = cluster.request(server, request);
  await cluster.runUntil(() => operation.answered, {
    withinMs,
    what: `${server} answers to ${request.kind}`,
  });
  return operation;
}

/**
 * Proposes a command to the leader, and to each later leader if necessary, until all servers in `by` have applied it.
 *
 * @param options.by default: all servers
 * @param options.among the servers that may lead; default: `by`
 * @returns the leader to which it was proposed last
 */
export async function agreeOn(
  cluster: RaftCluster,
  command: Command,
  options: { by?: readonly NodeId[]; among?: readonly NodeId[]; withinMs?: number } = {},
): Promise<NodeId> {
  const { by = serversOf(cluster), among = by, withinMs = AGREEMENT_WITHIN_MS } = options;
  const untilMs = cluster.nowMs + withinMs;
  const left = (): number => Math.max(1, untilMs - cluster.nowMs);
  const what = `${by.join(', ')} ${by.length === 1 ? 'applies' : 'apply'} ${told(command)}`;
  for (;;) {
    const leader = await leaderOf(cluster, { among, withinMs: left(), what });
    const proposal = propose(cluster, leader, command);
    const isDone = (): boolean => {
      const appliers = Chronicle.of(cluster).appliersOf(command);
      return by.every((server) => appliers.has(server));
    };
    const isLost = (): boolean => proposal.answered && proposal.response?.kind !== 'applied';
    const isDeposed = (): boolean => latestLeader(cluster) !== leader;
    await cluster.runUntil(() => isDone() || isLost() || isDeposed(), {
      withinMs: left(),
      what,
      cause: () => stuckFollower(cluster, by) ?? missedCommit(cluster, command),
    });
    if (isDone()) return leader;
    if (cluster.nowMs >= untilMs) {
      // The last leader has stepped down and refuses at once, and no other server was elected.
      const cause = () => noElection(cluster, among) ?? stuckFollower(cluster, by);
      await cluster.runUntil(isDone, { withinMs, what, cause });
      return leader;
    }
    // Without this wait, a server that refuses at once would be asked again and again in the same millisecond.
    await cluster.runFor(10);
  }
}
