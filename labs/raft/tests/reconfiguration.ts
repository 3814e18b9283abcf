// Steps that change the configuration in a scene, and the rules for such changes (dissertation chapter 4).

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AddServer, Raft, RemoveServer } from '../contract.ts';
import { Chronicle } from './chronicle.ts';
import { latestLeader } from './cluster-scenes.ts';
import { runUntilSeen } from './entries.ts';
import { type Asked, cutOff, type RaftCluster } from './raft-cluster.ts';
import { EACH_TERM_COMMITS_ANEW } from './reigns.ts';
import { mayRepeatTheMembers } from './repeated-members.ts';

/** Time limit for a change of the configuration. It leaves room for several elections. */
const CHANGED_WITHIN_MS = 10_000;

/**
 * Asks the leader for a change until the change is committed: again after a refusal, and after each change of the
 * leader.
 */
export async function changeMembers(
  cluster: RaftCluster,
  change: AddServer | RemoveServer,
): Promise<void> {
  const untilMs = cluster.nowMs + CHANGED_WITHIN_MS;
  const what = `the change '${change.kind} ${change.server}' is committed`;
  while (!isDone(cluster, change)) {
    const withinMs = Math.max(1, untilMs - cluster.nowMs);
    await cluster.runUntil(() => latestLeader(cluster) !== undefined, { withinMs, what });
    const leader = cluster.need(latestLeader(cluster), what);
    const operation = cluster.request(leader, change);
    await cluster.runUntil(
      () => operation.answered || isDone(cluster, change) || latestLeader(cluster) !== leader,
      { withinMs, what },
    );
    // Without this wait, a leader that refuses at once would be asked again and again in the same millisecond.
    if (!isDone(cluster, change)) await cluster.runFor(20);
    cluster.expect(
      isDone(cluster, change) || cluster.nowMs < untilMs,
      `for ${CHANGED_WITHIN_MS} ms the test asked for '${change.kind} ${change.server}' again and again, and no server has said that it is committed`,
      operation,
      'Look at the answer of the leader. It may refuse a change only until the last one is committed, and an entry of its own term.',
    );
  }
}

/**
 * Asks a leader to add a newcomer, and cuts the newcomer off while the new configuration is on its way there. An
 * earlier cut would stop a leader that first lets the newcomer catch up (dissertation §4.2.1).
 */
export async function addAndCutOff(
  cluster: RaftCluster,
  leader: NodeId,
  server: NodeId,
): Promise<Asked> {
  const addition = cluster.request(leader, { kind: 'add-server', server });
  await runUntilSeen(
    cluster,
    (act) =>
      addition.answered ||
      (act.kind === 'sent' && act.to === server && makesMember(act.message, server)),
    {
      withinMs: CHANGED_WITHIN_MS,
      what: `${leader} sends ${server} the configuration that adds it`,
    },
  );
  cutOff(cluster, server);
  return addition;
}

/** Returns true for an AppendEntries with a configuration that has this server. */
function makesMember(message: Raft['message'], server: NodeId): boolean {
  return (
    message.kind === 'AppendEntries' &&
    message.entries.some((entry) => entry.kind === 'members' && entry.members.includes(server))
  );
}

/** Lets time pass until the latest committed configuration has exactly these members. */
export async function reconfiguredTo(
  cluster: RaftCluster,
  members: readonly NodeId[],
): Promise<void> {
  const wanted = members.toSorted().join(', ');
  await cluster.runUntil(() => Chronicle.of(cluster).members.toSorted().join(', ') === wanted, {
    withinMs: CHANGED_WITHIN_MS,
    what: `the configuration ${wanted} is committed, and told with output('reconfigured', { index, members })`,
  });
}

function isDone(cluster: RaftCluster, { kind, server }: AddServer | RemoveServer): boolean {
  return Chronicle.of(cluster).members.includes(server) === (kind === 'add-server');
}

const REFUSES_UNTIL_COMMITTED =
  'Before a leader appends a configuration, two things are committed: its last configuration, and an entry of its own term. Until then it refuses the change.';

/**
 * Dissertation §4.1, with the correction of 2015: before a leader appends a configuration, it must have committed the
 * previous configuration and an entry of its own term. The rule looks at the first AppendEntries with the new
 * configuration: its `leaderCommit` says how far the leader has committed.
 */
const changesFollowEachOther = invariant<Raft>(
  'a leader changes the configuration when the last change is committed, and an entry of its term',
  (report, cluster) => {
    const reigns = new Map<string, { firstOfTerm: number; changes: Set<number> }>();
    return (act) => {
      if (act.kind !== 'sent' || act.message.kind !== 'AppendEntries') return;
      const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = act.message;
      const name = `${act.node} in ${term}`;
      const reign = reigns.get(name) ?? { firstOfTerm: Infinity, changes: new Set() };
      reigns.set(name, reign);
      if (prevLogTerm === term) reign.firstOfTerm = Math.min(reign.firstOfTerm, prevLogIndex);
      entries.forEach((entry, at) => {
        const index = prevLogIndex + 1 + at;
        if (entry.term === term) reign.firstOfTerm = Math.min(reign.firstOfTerm, index);
        if (entry.kind !== 'members' || reign.changes.has(index)) return;
        const before = Math.max(0, ...[...reign.changes].filter((change) => change < index));
        reign.changes.add(index);
        if (entry.term !== term) return;
        if (index === reign.firstOfTerm && mayRepeatTheMembers(cluster, index, entry, leaderCommit))
          return;
        const what = `${act.node}, which leads term ${term}, changes the configuration to ${entry.members.join(', ')} at index ${index}`;
        if (before > leaderCommit) {
          report(`${what}, and its last change, at index ${before}, is not committed`);
        } else if (reign.firstOfTerm > leaderCommit) {
          const hasLed = cluster
            .outputs('elected')
            .some(({ node, data }) => node === act.node && data.term < term);
          report(
            `${what}, and it has committed up to index ${leaderCommit}, nothing of its own term yet`,
            undefined,
            hasLed ? `${REFUSES_UNTIL_COMMITTED} ${EACH_TERM_COMMITS_ANEW}` : undefined,
          );
        }
      });
    };
  },
  { advice: REFUSES_UNTIL_COMMITTED },
);

/**
 * Dissertation §4.2.2: a server that is not in its latest configuration may have to lead until that configuration is
 * committed, and never after. The rule forgets a removal when the server restarts, because the server does not know
 * then what is committed. It also forgets the removal when the server receives a configuration or a snapshot: the
 * server may be a member again. For the same reason, a removal does not count if a later configuration came before it
 * was applied.
 */
const theRemovedStandForNothing = invariant<Raft>(
  'a server that knows itself removed stands for no election',
  (report) => {
    const removed = new Map<NodeId, number>();
    /** The highest index of a configuration that each server has received. */
    const received = new Map<NodeId, number>();
    return (act) => {
      if (act.kind === 'started') removed.delete(act.node);
      if (act.kind === 'output' && act.output === 'reconfigured') {
        const { index, members } = act.data;
        const isReplaced = index < (received.get(act.node) ?? 0);
        if (isReplaced || members.includes(act.node)) removed.delete(act.node);
        else removed.set(act.node, index);
      }
      if (act.kind === 'delivered') {
        const { message, node } = act;
        if (message.kind === 'InstallSnapshot') removed.delete(node);
        if (message.kind !== 'AppendEntries') return;
        const at = message.entries.findLastIndex((entry) => entry.kind === 'members');
        if (at === -1) return;
        removed.delete(node);
        received.set(node, Math.max(received.get(node) ?? 0, message.prevLogIndex + 1 + at));
      }
      if (act.kind !== 'sent' || act.message.kind !== 'RequestVote') return;
      const index = removed.get(act.node);
      if (index === undefined || act.message.transfer) return;
      report(
        `${act.node} stands for election in term ${act.message.term}, and it has said itself that a configuration without it, ` +
          `at index ${index}, is committed`,
      );
    };
  },
  {
    advice:
      'When the election timer fires, look whether you are a member of the latest configuration. If that is committed and you are not in it, stand for nothing.',
  },
);

/** Dissertation §4.2.1: a server that joins has no log and no members, so it has nobody to ask for votes. */
const newcomersWait = invariant<Raft>(
  'a newcomer stands for no election before a leader has sent it anything',
  (report, cluster) => {
    const waiting = new Set(cluster.nodesOf('newcomer'));
    return (act) => {
      if (!waiting.has(act.node)) return;
      const isOfALeader =
        act.kind === 'delivered' &&
        (act.message.kind === 'AppendEntries' || act.message.kind === 'InstallSnapshot');
      if (isOfALeader) waiting.delete(act.node);
      if (act.kind !== 'sent' || act.message.kind !== 'RequestVote') return;
      report(`${act.node} stands for election, and nobody has added it: it is a member of nothing`);
    };
  },
  {
    advice:
      'A server without members has nobody to ask for votes. It waits until a leader sends it the log with a configuration.',
  },
);

export const membershipInvariants = [
  changesFollowEachOther,
  theRemovedStandForNothing,
  newcomersWait,
];
