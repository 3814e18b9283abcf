// Explains how a server without a committed entry came to lead.

import type { NodeId } from '@netsplit/simulator';
import { type Command, type Entry, majority } from '../../given.ts';
import { commandOf, told } from '../commands.ts';
import { acknowledgedIn, type Explanation, indexesOf, stateLosses } from './evidence.ts';
import { type RaftAct, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { actsOf, sentIn } from './steps.ts';

/** The `applied` output that made an entry count as committed. */
interface Applied {
  readonly server: NodeId;
  readonly event: number;
  readonly index: number;
  readonly term: number;
  readonly text: string;
  /** The server's own term at that time. */
  readonly by: number;
}

/** A leader has the applied command at the same index, and the output named a term that no such entry has had. */
export function wrongTermInOutput(
  cluster: RaftCluster,
  { index, term, text }: Applied,
  entry: Entry,
): Explanation | undefined {
  if (entry.kind !== 'command' || told(entry.command) !== text) return undefined;
  if (indexesOf(cluster, { command: entry.command, term }).includes(index)) return undefined;
  return {
    words: `. The leader's entry has term ${entry.term}, and no AppendEntries has had this command with term ${term} at that index`,
    advice: "The term in output('applied', …) is the term of the entry, not currentTerm.",
  };
}

/** A leader that applied an entry of its own term before a majority had it on their disks. */
function committedTooEarly(cluster: RaftCluster, applied: Applied): Explanation | undefined {
  const { server, event, index, term, by } = applied;
  const leads = cluster
    .outputs('elected')
    .some((act) => act.node === server && act.data.term === by);
  const hasNewMembers = cluster.acts.some(
    (act) => act.kind === 'requested' && 'server' in act.request,
  );
  if (!leads || term !== by || hasNewMembers) return undefined;
  const acks = cluster.delivered(
    ({ node, message, event: at }) =>
      node === server &&
      at <= event &&
      'matchIndex' in message &&
      message.term === term &&
      message.matchIndex >= index,
  );
  const followers = [...new Set(acks.map(({ from }) => from))];
  const servers = serversOf(cluster).length;
  const heard = `. ${server} led term ${term} then, and ${followers.length === 0 ? 'no follower' : `only ${followers.join(' and ')}`} had acknowledged that index to it`;
  if (followers.length + 1 < majority(servers)) {
    return {
      words: `${heard}: a majority of ${servers} servers is ${majority(servers)}`,
      advice:
        'Commit an index only when majority(…) of all servers have it, the leader among them. matchIndex begins at 0 after each election, and grows only with a successful reply of your term. If you sort the indexes, sort them as numbers: sort() puts 10 before 9.',
    };
  }
  if (followers.length >= majority(servers)) return undefined;
  const since = actsSinceTheCommand(cluster, applied);
  // Later writes may stay unsynced without harm: a commit index, or the deletion of old records.
  const write = since.find((act) => act.kind === 'wrote' && act.value !== undefined);
  if (write === undefined) return undefined;
  const end = since
    .slice(since.indexOf(write))
    .find(({ kind }) => kind === 'synced' || kind === 'crashed');
  if (end?.kind !== 'crashed') return undefined;
  return {
    words: `${heard}. ${server} crashed (#${end.event}) before it had synced its own write (#${write.event})`,
    advice:
      'A leader counts itself for an entry only when that entry is synced on its own disk. Sync before you commit.',
  };
}

/** The acts of a leader from the arrival of the command that became this entry. */
function actsSinceTheCommand(
  cluster: RaftCluster,
  { server, event, index, term, text }: Applied,
): readonly RaftAct[] {
  const { acts } = actsOf(cluster, server);
  // An equal command that arrives after the entry was sent is a retry, or becomes another entry.
  const sent = sentIn({ acts }, 'AppendEntries').find(
    ({ message }) =>
      message.term === term && message.prevLogIndex + message.entries.length >= index,
  );
  const arrival = acts.findLastIndex((act) => {
    const command = act.event <= (sent?.event ?? event) ? commandIn(act) : undefined;
    return command !== undefined && told(command) === text;
  });
  return arrival === -1 ? [] : acts.slice(arrival);
}

function commandIn(act: RaftAct): Command | undefined {
  if (act.kind === 'requested') return commandOf(act.request);
  return act.kind === 'delivered' && act.message.kind === 'ClientCommand'
    ? act.message.command
    : undefined;
}

/**
 * Two majorities share a server: one that acknowledged the entry has also voted for the leader. Returns words about that
 * server to append to the report, and advice if the run allows a specific one.
 */
export function howItWasLost(
  cluster: RaftCluster,
  applied: Applied,
  { leader, term }: { readonly leader: NodeId; readonly term: number },
): Explanation {
  if (cluster.acts.some(({ kind, event }) => kind === 'started' && event === applied.event)) {
    return {
      words: '. That entry was applied in onStart',
      advice:
        'The log on the disk may end with entries that were never committed. After a restart, apply an entry only when you know that it is committed.',
    };
  }
  const early = committedTooEarly(cluster, applied);
  if (early !== undefined) return early;
  const votes = cluster.sent(({ node, to, message }) => {
    if (message.kind !== 'RequestVote' && message.kind !== 'RequestVoteReply') return false;
    if (message.term !== term || message.preVote) return false;
    return message.kind === 'RequestVote' ? node === leader : to === leader && message.voteGranted;
  });
  for (const { node: voter, event } of votes) {
    const ack = cluster.acts.find(
      (act) =>
        act.node === voter && act.event < event && acknowledgedIn(act, applied.by) >= applied.index,
    );
    if (ack === undefined) continue;
    const own = stateLosses(cluster, voter, ack.event, event);
    const leaders = voter === leader ? undefined : stateLosses(cluster, leader, 0, event);
    const checks = [
      own.crash && 'Sync an entry to the disk before you acknowledge it, and read it in onStart.',
      own.snapshot &&
        'A snapshot that ends at a matching entry leaves the entries after it in the log. After a snapshot, a voter compares with lastIndex(log), not with log.entries.length.',
      leaders?.snapshot &&
        'A snapshot has the term of its last entry, not currentTerm: check lastLogTerm in the RequestVote.',
      'A follower deletes only entries that conflict, and votes only for a log that is at least as up-to-date as its own.',
    ];
    return {
      words: `. ${voter} had acknowledged that index (#${ack.event}), and voted for ${voter === leader ? 'itself' : leader} (#${event})${own.words}${leaders?.snapshot ? leaders.words : ''}`,
      advice: checks.filter((check) => check !== undefined).join(' '),
    };
  }
  return { words: '' };
}
