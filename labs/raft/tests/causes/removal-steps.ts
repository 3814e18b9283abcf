// Finds the wrong or missing step around a leader that removes itself (dissertation §4.2.2).

import { ELECTION_TIMEOUT_MAX_MS, majority } from '../../given.ts';
import { Chronicle } from '../chronicle.ts';
import { LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { told } from '../commands.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf, gotIn, sentIn, type StepCheck, type WrongStep } from './steps.ts';

type Found = WrongStep | undefined;

/** A leader that commits its own removal without a majority of the remaining members. */
export function uncountedRemoval(cluster: RaftCluster): StepCheck {
  return ({ acts }) => {
    const at = acts.find((act) => act.kind === 'output' && act.output === 'reconfigured');
    if (at === undefined) return undefined;
    const { index, members } = at.data;
    const isFirst = cluster.outputs('reconfigured').find(({ data }) => data.index === index) === at;
    const election = cluster.outputs('elected').findLast(({ event }) => event <= at.event);
    if (!isFirst || election?.node !== at.node || members.includes(at.node)) return undefined;
    const holders = members.filter((member) =>
      gotIn(actsOf(cluster, at.node), 'AppendEntriesReply').some(
        ({ from, event, message }) =>
          from === member && event <= at.event && message.success && message.matchIndex >= index,
      ),
    );
    if (holders.length >= majority(members.length)) return undefined;
    return {
      sentence: `${at.node} committed the configuration ${members.join(', ')} at index ${index}, which removes it, when ${holders.length === 0 ? 'no member' : `only ${holders.join(' and ')}`} had acknowledged that index`,
      at,
      advice:
        'Count copies over the members of the latest configuration. The leader counts its own log only if it is one of them. Answer remove-server when the entry is committed, and not when you append it.',
    };
  };
}

export function missingRemovalStep(cluster: RaftCluster): Found {
  return abandonedRemoval(cluster) ?? loneLeader(cluster);
}

/** A leader that was asked to remove itself, and whose AppendEntries end before any server has applied that change. */
function abandonedRemoval(cluster: RaftCluster): Found {
  const at = cluster.acts.findLast(
    (act) =>
      act.kind === 'requested' &&
      act.request.kind === 'remove-server' &&
      act.request.server === act.node,
  );
  if (at === undefined || Chronicle.of(cluster).latestReign?.leader !== at.node) return undefined;
  if (cluster.outputs('reconfigured').some(({ event }) => event >= at.event)) return undefined;
  const last = sentIn(actsOf(cluster, at.node), 'AppendEntries').at(-1);
  if (last === undefined || last.atMs > cluster.nowMs - ELECTION_TIMEOUT_MAX_MS) return undefined;
  return {
    sentence: `${at.node} was asked to remove itself, and that change is not committed. Yet ${at.node} has sent no AppendEntries after #${last.event}, and no server has been elected since`,
    at,
    advice:
      'A leader that removes itself leads until that configuration is committed, and not only until it is in its log. If it loses the lead earlier, it still stands for election.',
  };
}

/** A leader has restarted with its own removal in its log, and is not elected again. Only for a cluster of two. */
export function unelectedLeaver(cluster: RaftCluster): Found {
  const reign = Chronicle.of(cluster).latestReign;
  if (reign?.isOver !== true || cluster.outputs('reconfigured').length > 0) return undefined;
  const { leader } = reign;
  const start = actsOf(cluster, leader).acts.findLast(({ kind }) => kind === 'started');
  if (start === undefined || start.atMs > cluster.nowMs - LEADER_WITHIN_MS) return undefined;
  const since = actsOf(cluster, leader, start.event);
  if (sentIn(since, 'RequestVote').length === 0) {
    return {
      sentence: `${leader} restarted while its removal was not committed, and has asked for no votes since`,
      at: start,
      advice:
        'A server that is not in its latest configuration still stands for election while the index of that configuration is above commitIndex. onStart restores that index with the members.',
    };
  }
  const replies = gotIn(since, 'RequestVoteReply');
  const [at] = replies;
  if (at === undefined || !replies.every(({ message }) => message.voteGranted)) return undefined;
  return {
    sentence: `${leader} restarted (#${start.event}) with a configuration that has only ${at.from}. ${at.from} says yes to it each time, and ${leader} does not win`,
    at,
    advice:
      'A candidate counts the votes of the members of its latest configuration, and one vote is a majority of one member. After a restart, take the members from the log, and the size of a majority from these members.',
  };
}

/** The only member leads, and does not commit a command. */
function loneLeader(cluster: RaftCluster): Found {
  const { latestReign: reign, members } = Chronicle.of(cluster);
  if (reign === undefined || members.length !== 1 || members[0] !== reign.leader) return undefined;
  const { acts } = actsOf(cluster, reign.leader, reign.election.event);
  const at = acts.findLast((act) => act.kind === 'requested' && act.request.kind === 'propose');
  if (at === undefined || at.atMs > cluster.nowMs - ELECTION_TIMEOUT_MAX_MS) return undefined;
  if (acts.some(({ kind, event }) => kind === 'output' && event >= at.event)) return undefined;
  return {
    sentence: `${at.node} leads as the only member, and has not applied the command that it was asked for`,
    at,
    advice:
      'The only member is a majority by itself, and gets no reply. So check for a majority after you append an entry, too. Count over the members of the latest configuration in your log, committed or not.',
  };
}

/** The oldest open request is a command that still waited at a leader when that leader committed its own removal. */
export function droppedAtRemoval(cluster: RaftCluster): Found {
  const open = cluster.operations.find(({ answered, abandoned }) => !answered && !abandoned);
  const asked = cluster.acts.find((act) => act.kind === 'requested' && act.id === open?.id);
  if (asked === undefined || open?.request.kind !== 'propose') return undefined;
  const { node, id } = open;
  const own = actsOf(cluster, node, asked.event);
  const outputs = own.acts.filter((act) => act.kind === 'output');
  const at = outputs.find(
    (act) => act.output === 'reconfigured' && !act.data.members.includes(node),
  );
  // Only a leader commits on a reply.
  if (at === undefined || !gotIn(own, 'AppendEntriesReply').some(({ event }) => event === at.event))
    return undefined;
  const command = told(open.request.command);
  // An election, a snapshot or the command's own turn may have lost the request before.
  const hasOtherCause = outputs.some(
    (act) =>
      act.event <= at.event &&
      (act.output === 'applied'
        ? told(act.data.command) === command
        : act.output !== 'reconfigured'),
  );
  if (hasOtherCause) return undefined;
  return {
    sentence: `${node} committed its own removal at #${at.event}, while ${id} (#${asked.event}) still waited. ${node} has not answered it since`,
    at,
    advice:
      "A leader steps down when its removal is committed. Like any leader that steps down, it answers all waiting requests with { kind: 'deposed' } before it forgets them.",
  };
}
