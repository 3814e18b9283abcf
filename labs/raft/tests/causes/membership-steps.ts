// Finds the wrong or missing step of a membership change (part E2).

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS, firstMembers, HEARTBEAT_MS } from '../../given.ts';
import { Chronicle } from '../chronicle.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf, gotIn, type Sent, sentIn, type StepCheck, type WrongStep } from './steps.ts';

type Found = WrongStep | undefined;

interface Configuration {
  readonly index: number;
  readonly members: readonly NodeId[];
}

/** The configurations of the sender's own term in an AppendEntries. */
function configurationsIn({ message }: Sent<'AppendEntries'>): Configuration[] {
  return message.entries.flatMap((entry, at) =>
    entry.kind === 'members' && entry.term === message.term
      ? [{ index: message.prevLogIndex + 1 + at, members: entry.members }]
      : [],
  );
}

/** A leader whose new configuration adds or removes a server that no request has named. */
export function wrongConfiguration(cluster: RaftCluster): StepCheck {
  const named = new Set<string>();
  let before: readonly NodeId[] = firstMembers(cluster.nodes);
  let latest = 0;
  return (step) => {
    for (const act of step.acts) {
      if (act.kind !== 'requested' || !('server' in act.request)) continue;
      named.add(`${act.request.kind} ${act.request.server}`);
    }
    for (const at of sentIn(step, 'AppendEntries')) {
      for (const { index, members } of configurationsIn(at)) {
        if (index <= latest) continue;
        const changes = [
          ...members.filter((one) => !before.includes(one)).map((one) => `add-server ${one}`),
          ...before.filter((one) => !members.includes(one)).map((one) => `remove-server ${one}`),
        ];
        const unasked = changes.find((change) => !named.has(change));
        if (unasked !== undefined) {
          return {
            sentence: `${at.node} changed the members from ${before.join(', ')} to ${members.join(', ')}, and the test has not asked for '${unasked}'`,
            at,
            advice:
              'A new configuration is the latest one in the log, with the named server added or taken out.',
          };
        }
        [before, latest] = [members, index];
      }
    }
    return undefined;
  };
}

export function missingMembershipStep(cluster: RaftCluster): Found {
  return (
    missingOutput(cluster) ??
    missingAnswer(cluster) ??
    removedLeader(cluster) ??
    idleMember(cluster)
  );
}

/** Looks at the last configuration only: with joint consensus, the first of two entries has no output. */
function missingOutput(cluster: RaftCluster): Found {
  const sent = sentIn(cluster, 'AppendEntries');
  const last = sent
    .flatMap((act) => configurationsIn(act).map((one) => ({ ...one, term: act.message.term })))
    .toSorted((one, other) => one.term - other.term || one.index - other.index)
    .at(-1);
  if (last === undefined) return undefined;
  const { index, members, term } = last;
  if (cluster.outputs('reconfigured').some(({ data }) => data.index === index)) return undefined;
  const at = sent.find(({ message }) => message.term === term && message.leaderCommit >= index);
  if (at === undefined || at.atMs > cluster.nowMs - 2 * HEARTBEAT_MS) return undefined;
  return {
    sentence: `${at.node} sent leaderCommit ${at.message.leaderCommit}, and no server has said that the configuration ${members.join(', ')} at index ${index} is committed`,
    at,
    advice:
      "When you apply an entry of kind 'members', call output('reconfigured', { index, members }) with the index of that entry.",
  };
}

function missingAnswer(cluster: RaftCluster): Found {
  for (const { id, node, request, invokedAtMs, answered, abandoned } of cluster.operations) {
    if (answered || abandoned || !('server' in request)) continue;
    if (invokedAtMs > cluster.nowMs - 4 * ELECTION_TIMEOUT_MAX_MS) continue;
    const asked = cluster.acts.find((act) => act.kind === 'requested' && act.id === id);
    if (asked === undefined) continue;
    const open = `has not answered ${id}, the request '${request.kind} ${request.server}'`;
    const isDone = (members: readonly NodeId[]): boolean =>
      members.includes(request.server) === (request.kind === 'add-server');
    const applied = cluster
      .outputs('reconfigured')
      .find((act) => act.node === node && act.event >= asked.event && isDone(act.data.members));
    if (applied !== undefined) {
      return {
        sentence: `${node} applied the configuration ${applied.data.members.join(', ')}, and ${open}`,
        at: applied,
        advice:
          "Keep the request with the index of its entry, and respond { kind: 'reconfigured', members } when you apply that entry.",
      };
    }
    const sent = sentIn(actsOf(cluster, node, asked.event), 'AppendEntries');
    if (sent.flatMap(configurationsIn).some(({ members }) => isDone(members))) continue;
    return {
      sentence: `${node} ${open}, and has sent no configuration with that change`,
      at: asked,
      advice:
        "A leader appends { kind: 'members', term, members } for a change, and replicates it like a command. If it cannot do so now, it answers { kind: 'refused', why }.",
    };
  }
  return undefined;
}

function removedLeader(cluster: RaftCluster): Found {
  const { latestReign: reign, members } = Chronicle.of(cluster);
  if (reign === undefined || members.includes(reign.leader)) return undefined;
  const at = cluster.outputs('reconfigured').findLast(({ node }) => node === reign.leader);
  const last = sentIn(actsOf(cluster, reign.leader), 'AppendEntries').at(-1);
  if (at === undefined || last === undefined || at.data.members.includes(at.node)) return undefined;
  if (last.atMs < at.atMs + ELECTION_TIMEOUT_MAX_MS) return undefined;
  return {
    sentence: `${at.node} applied a configuration without itself, and still sent heartbeats ${Math.round(last.atMs - at.atMs)} ms later`,
    at,
    advice:
      'When a leader applies a configuration, it checks that it is a member. If not, it becomes a follower and sends no more heartbeats.',
  };
}

/** A member that has got the committed configuration, hears no leader, and does nothing about it. */
function idleMember(cluster: RaftCluster): Found {
  const { members } = Chronicle.of(cluster);
  const index = Math.max(0, ...cluster.outputs('reconfigured').map(({ data }) => data.index));
  for (const member of members) {
    const own = actsOf(cluster, member);
    const ack = sentIn(own, 'AppendEntriesReply').find(
      ({ message }) => message.success && message.matchIndex >= index,
    );
    const contact = own.acts.findLast(
      (act) => act.kind === 'sent' || act.kind === 'output' || act.kind === 'started',
    );
    const at = own.acts.findLast(({ kind }) => kind === 'timer');
    if (index === 0 || ack === undefined || contact === undefined || !cluster.isUp(member))
      continue;
    const hasLed = cluster
      .outputs('elected')
      .some((act) => act.node === member && act.event > ack.event);
    if (hasLed || contact.atMs > cluster.nowMs - 3 * ELECTION_TIMEOUT_MAX_MS) continue;
    const heard = gotIn(own, 'AppendEntries').at(-1);
    const isAlone = members.length === 1;
    return {
      sentence: `${member} has acknowledged the configuration ${members.join(', ')} (#${ack.event}), has heard no leader since #${heard?.event}, and ${isAlone ? 'has not become leader' : 'asks for no votes'}`,
      at: at !== undefined && at.event > contact.event ? at : contact,
      advice: `Every server takes its members from the latest configuration in its log, a follower and a newcomer too. As a member it has an election timer, and stands for election when that fires.${isAlone ? ' The only member has a majority with its own vote: count the votes at once, over the present members.' : ''}`,
    };
  }
  return undefined;
}

/** Without the output, the scene asks for the same change until it reaches the limit of events. */
export function answerWithoutOutput(cluster: RaftCluster): Found {
  if (cluster.outputs('reconfigured').length > 0) return undefined;
  const at = cluster.acts.find(
    (act) => act.kind === 'responded' && act.response.kind === 'reconfigured',
  );
  if (at === undefined || at.atMs > cluster.nowMs - 2 * HEARTBEAT_MS) return undefined;
  return {
    sentence: `${at.node} answered 'reconfigured', and no server has that output, so the test asked for the change again`,
    at,
    advice:
      "When you apply an entry of kind 'members', call output('reconfigured', { index, members }) with the index of that entry.",
  };
}
