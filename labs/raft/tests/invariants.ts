// Rules that hold after every event: the properties of Figure 3, and the rules that they depend on. They judge only messages,
// outputs and crashes.

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';
import {
  type AppendEntriesReply,
  type Entry,
  majority,
  type Message,
  type RequestVoteReply,
  type ServerMessage,
} from '../given.ts';
import { told } from './commands.ts';
import { CountedCopies } from './causes/counted-copies.ts';
import { whyTheyDiffer } from './causes/different-entries.ts';
import { type Application, type RaftAct, serversOf } from './raft-cluster.ts';
import { stateLosses } from './causes/evidence.ts';
import { LateSyncs } from './late-sync.ts';
import { howItWasLost, wrongTermInOutput } from './causes/lost-entry.ts';
import { candidatesNameTheirLastTerm } from './vote-rules.ts';

const LEADS_ITS_OWN_TERM =
  'A leader leads only in the term that it was elected in. When it learns of a later term, from any message, it becomes a follower and sends no more AppendEntries.';

/**
 * Election Safety, §5.2. A server leads a term if it says so with `elected`, or sends a message that only leaders send.
 */
export const oneLeaderATerm = invariant<Raft>(
  'at most one leader can be elected in a given term',
  (report) => {
    const leaders = new Map<number, { readonly leader: NodeId; readonly event: number }>();
    /** The terms that a server was elected in before it crashed. */
    const earlier = new Map<NodeId, Set<number>>();
    const lead = (term: number, { node, event }: RaftAct, how: string, advice?: string): void => {
      const first = leaders.get(term) ?? { leader: node, event };
      leaders.set(term, first);
      if (first.leader === node) return;
      report(
        `${node} ${how} in term ${term}, of which ${first.leader} is the leader (#${first.event})`,
        undefined,
        advice,
      );
    };
    return (act) => {
      if (act.kind === 'crashed') {
        const terms = [...leaders].filter(([, { leader }]) => leader === act.node);
        earlier.set(act.node, new Set(terms.map(([term]) => term)));
      } else if (act.kind === 'output' && act.output === 'elected') {
        const { term } = act.data;
        lead(term, act, 'was elected');
        if (earlier.get(act.node)?.has(term) !== true) return;
        report(
          `${act.node} was elected in term ${term}, crashed, and was elected in term ${term} again: every election has a new term`,
        );
      } else if (act.kind === 'sent') {
        const { kind } = act.message;
        if (kind !== 'AppendEntries' && kind !== 'InstallSnapshot') return;
        lead(act.message.term, act, `sent ${kind}`, LEADS_ITS_OWN_TERM);
      }
    };
  },
  {
    advice:
      'Every election has a term of its own. A candidate leads when a majority has voted for it in its present term, and a server votes once in a term: also after a restart, from its disk.',
  },
);

const VOTE_OUTLIVES_SNAPSHOT =
  'currentTerm and votedFor must survive a snapshot, in memory and on the disk. Write them with the snapshot, sync, and only then delete the old records.';

/** §5.2: "each server will vote for at most one candidate in a given term". A candidate votes for itself. */
export const oneVoteATerm = invariant<Raft>(
  'each server votes for at most one candidate in a given term',
  (report, cluster) => {
    const votes = new Map<string, { readonly candidate: NodeId; readonly event: number }>();
    return (act) => {
      if (act.kind !== 'sent') return;
      const { message, event } = act;
      const candidate = candidateOf(message, act.node, act.to);
      if (candidate === undefined || !isOfServers(message)) return;
      const vote = `${act.node} in ${message.term}`;
      const before = votes.get(vote);
      votes.set(vote, before ?? { candidate, event });
      if (before === undefined || before.candidate === candidate) return;
      const { snapshot, words } = stateLosses(cluster, act.node, before.event, event);
      report(
        `in term ${message.term}, ${act.node} voted for ${before.candidate} (#${before.event}), and now votes for ${candidate}${words}`,
        act,
        snapshot && VOTE_OUTLIVES_SNAPSHOT,
      );
    };
  },
  {
    advice:
      'Set votedFor with every vote, also with the vote for yourself, and refuse every other candidate of that term. Forget the vote only when the term changes. If the server restarted in between, the vote was not on its disk when it was sent, or onStart did not restore the last vote on the disk.',
  },
);

/** The candidate that the sender of this message votes for. With RequestVote, a server votes for itself. */
function candidateOf(message: Message, sender: NodeId, receiver: NodeId): NodeId | undefined {
  if (message.kind === 'RequestVote') return message.preVote ? undefined : sender;
  if (message.kind !== 'RequestVoteReply') return undefined;
  return message.voteGranted && !message.preVote ? receiver : undefined;
}

/**
 * §5.2: "wins an election if it receives votes from a majority of the servers". Only for clusters whose members do not
 * change.
 */
export const electedByAMajority = invariant<Raft>(
  'a leader has received votes from a majority of the servers',
  (report, cluster) => {
    const votes = new Map<string, Set<NodeId>>();
    const needed = majority(serversOf(cluster).length);
    return (act) => {
      if (act.kind === 'delivered' && act.message.kind === 'RequestVoteReply') {
        const { term, voteGranted, preVote } = act.message;
        if (!voteGranted || preVote) return;
        const election = `${act.node} in ${term}`;
        votes.set(election, (votes.get(election) ?? new Set()).add(act.from));
      } else if (act.kind === 'output' && act.output === 'elected') {
        const { term } = act.data;
        const voters = [...new Set([act.node, ...(votes.get(`${act.node} in ${term}`) ?? [])])];
        if (voters.length >= needed) return;
        report(
          `${act.node} became leader of term ${term} with the votes of ${voters.join(' and ')}, ` +
            `but a majority of ${serversOf(cluster).length} servers is ${needed}`,
        );
      }
    };
  },
  {
    advice:
      'Count the votes that were given in this very election: each voter once, the candidate among them, and no pre-vote. Compare with majority(…) of all servers of the cluster, whether they can be reached or not.',
  },
);

/** §5.1: the current term "increases monotonically over time". A pre-vote names a future term, so it is ignored. */
export const termsNeverGoBack = invariant<Raft>(
  'the current term of a server increases monotonically over time',
  (report, cluster) => {
    const terms = new Map<NodeId, { readonly term: number; readonly event: number }>();
    return (act) => {
      if (act.kind !== 'sent' || !isOfServers(act.message)) return;
      const { message, event } = act;
      if (isPreVote(message)) return;
      const before = terms.get(act.node);
      if (before === undefined || message.term > before.term) {
        terms.set(act.node, { term: message.term, event });
      } else if (message.term < before.term) {
        const { crash, snapshot, words } = stateLosses(cluster, act.node, before.event, event);
        report(
          `${act.node} sent ${message.kind} in term ${message.term}, after it was in term ${before.term} (#${before.event})${words}`,
          act,
          (crash ?? snapshot) && TERM_IS_KEPT,
        );
      }
    };
  },
  {
    advice:
      'Take a term from a message only if it is later than yours. Every message carries currentTerm, a reply too. Only a message with preVote: true may name another term. If messages wait for a sync, each keeps its term, and no message of a later term overtakes them.',
  },
);

const TERM_IS_KEPT =
  'Write and sync currentTerm before a message names it, keep it with a snapshot, and read it in onStart. Take a term from a message only if it is later than yours.';

/**
 * §5.1: "if one server's current term is smaller than the other's, then it updates its current term to the larger
 * value". RequestVote and pre-votes are left out: a server that hears its leader may ignore them. So are messages that have
 * waited for a sync on a timer. Only for disks that sync at once: on a slow one, any message may wait.
 */
const laterTermsAreTaken = invariant<Raft>(
  'a server that receives a later term takes it',
  (report) => {
    const heard = new Map<NodeId, { readonly term: number; readonly from: string }>();
    const syncs = new LateSyncs();
    return (act) => {
      syncs.see(act);
      if (act.kind === 'crashed') heard.delete(act.node);
      if (act.kind !== 'delivered' && act.kind !== 'sent') return;
      const { message } = act;
      if (!isOfServers(message) || isPreVote(message)) return;
      const latest = heard.get(act.node);
      if (act.kind === 'delivered') {
        if (message.kind === 'RequestVote' || message.term <= (latest?.term ?? 0)) return;
        const from = `${message.kind} of ${act.from} (#${act.event})`;
        heard.set(act.node, { term: message.term, from });
      } else if (latest !== undefined && message.term < latest.term) {
        if (syncs.decidedFrom(act.event) < act.event) return;
        report(
          `${act.node} sent ${message.kind} in term ${message.term}, after the ${latest.from} had told it term ${latest.term}`,
        );
      }
    };
  },
  {
    advice:
      'Look at the term of a message before anything else, also of a reply. If it is later than yours, take it and become a follower.',
  },
);

/** §5.1: "if a server receives a request with a stale term number, it rejects the request". */
const whatIsStaleIsRejected = invariant<Raft>(
  'a server rejects a request with a stale term number',
  (report) => {
    const arrived = new Map<
      NodeId,
      { readonly event: number; readonly term: number; readonly kind: string }
    >();
    return (act) => {
      if (act.kind === 'delivered') {
        const { kind } = act.message;
        if (kind !== 'AppendEntries' && kind !== 'RequestVote') return;
        arrived.set(act.node, { event: act.event, term: act.message.term, kind });
      }
      if (act.kind !== 'sent' || !accepts(act.message)) return;
      const { term } = act.message;
      const request = arrived.get(act.node);
      if (request?.event !== act.event || request.term >= term) return;
      const what = request.kind === 'RequestVote' ? 'votes for' : 'takes entries from';
      report(
        `${act.node} is in term ${term}, and ${what} ${act.to}, whose ${request.kind} is of term ${request.term}`,
      );
    };
  },
  {
    advice:
      'Compare the term of a request with yours before you look at the rest. If it is earlier, refuse: the reply carries your term, and with it the sender learns that its time is over.',
  },
);

/** Returns true for a reply that grants a vote or accepts entries. */
function accepts(message: Message): message is RequestVoteReply | AppendEntriesReply {
  if (message.kind === 'AppendEntriesReply') return message.success;
  return message.kind === 'RequestVoteReply' && message.voteGranted && !message.preVote;
}

/**
 * Log Matching, §5.3: "if two logs contain an entry with the same index and term, then the logs are identical in all
 * entries up through the given index". The rule compares all AppendEntries: entries with the same index and term must
 * have the same content, and follow an entry of the same term.
 */
export const logsMatch = invariant<Raft>(
  'entries with the same index and term are the same, and so are all before them',
  (report, cluster) => {
    const known = new Map<
      string,
      { readonly text: string; readonly sender: NodeId; readonly event: number }
    >();
    return (act) => {
      if (act.kind !== 'sent' || act.message.kind !== 'AppendEntries') return;
      const { prevLogIndex, prevLogTerm, entries } = act.message;
      let before = prevLogTerm;
      entries.forEach((entry, at) => {
        const index = prevLogIndex + 1 + at;
        const name = `${index} of term ${entry.term}`;
        const text = `${contentOf(entry)}, after an entry of term ${before}`;
        before = entry.term;
        const other = known.get(name);
        if (other === undefined) known.set(name, { text, sender: act.node, event: act.event });
        else if (other.text !== text) {
          const { snapshot, words } = stateLosses(cluster, act.node, 0, act.event);
          const isAfterSnapshot =
            snapshot !== undefined && at === 0 && other.text.startsWith(`${contentOf(entry)},`);
          report(
            `${act.node} sent as entry ${name}: ${text}; ${other.sender} sent it as ${other.text} (#${other.event})${isAfterSnapshot ? words : ''}`,
            act,
            isAfterSnapshot ? TERM_OF_A_SNAPSHOT : undefined,
          );
        }
      });
    };
  },
  {
    advice:
      'A follower takes entries only if it has an entry of prevLogTerm at prevLogIndex. From the first entry that conflicts, it deletes its own and takes those of the leader. And only the leader of a term gives an entry that term.',
  },
);

const TERM_OF_A_SNAPSHOT =
  'The entry is the same, and the term before it is not. A snapshot has the term of the last entry that it covers: neither currentTerm nor the last term of the log. After a snapshot, a follower keeps later entries only if its entry at that index has that term.';

/**
 * State Machine Safety, §5.4.3: "if a server has applied a log entry at a given index to its state machine, no other
 * server will ever apply a different log entry for the same index". The result is compared too, so a store from a
 * snapshot has to equal a store from the log.
 */
export const sameCommandAtAnIndex = invariant<Raft>(
  'no two servers apply different entries at the same index',
  (report, cluster) => {
    const applied = new Map<number, { readonly text: string; readonly first: Application }>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'applied') return;
      const { index, command, result } = act.data;
      const text = `${told(command)} with the result '${result}'`;
      const other = applied.get(index);
      if (other === undefined) applied.set(index, { text, first: act });
      else if (other.text !== text) {
        const { first } = other;
        const { words, advice } = whyTheyDiffer(cluster, first, act);
        report(
          `${act.node} applied at index ${index}: ${text}; ${first.node} applied ${other.text} (#${first.event})${words}`,
          undefined,
          advice,
        );
      }
    };
  },
  {
    advice:
      'One of the two applied an entry that was not committed, or was not the one that the leader has there. Find the event in which each server’s commitIndex passed this index. A follower commits only as far as its log is known to agree with the leader’s: up to the last entry of this AppendEntries, and only if its entry at prevLogIndex has prevLogTerm.',
  },
);

/** Figure 2, `lastApplied`: entries are applied in the order of the log, and each only once between two restarts. */
export const appliedInOrder = invariant<Raft>(
  'a server applies the entries of its log in order, and no index goes back',
  (report) => {
    const last = new Map<NodeId, number>();
    return (act) => {
      if (act.kind === 'started') last.delete(act.node);
      if (act.kind !== 'output') return;
      if (act.output !== 'applied' && act.output !== 'snapshot-installed') return;
      const before = last.get(act.node) ?? 0;
      const { index } = act.data;
      last.set(act.node, Math.max(before, index));
      // A snapshot that ends at the last applied entry changes nothing.
      if (index > before || (index === before && act.output === 'snapshot-installed')) return;
      const what = act.output === 'applied' ? 'applied' : 'went over to a snapshot that ends at';
      report(`${act.node} ${what} index ${index} after index ${before}`);
    };
  },
  {
    advice:
      'lastApplied grows by one with each entry that is applied. A snapshot that ends before it brings nothing new: leave the state as it is.',
  },
);

/**
 * Leader Completeness, §5.4: "if a log entry is committed in a given term, then that entry will be present in the logs
 * of the leaders for all higher-numbered terms". When a server applies an entry, the entry was committed in the
 * server's current term or earlier. So the leaders of that term and all later ones must have it. The entry itself may
 * be of a much earlier term, and leaders of the terms in between need not have it.
 */
export const leadersHaveWhatIsCommitted = invariant<Raft>(
  'an entry that is committed is in the logs of all later leaders',
  (report, cluster) => {
    const terms = new Map<NodeId, number>();
    const committed = new Map<
      number,
      {
        readonly term: number;
        readonly text: string;
        readonly server: NodeId;
        /** The entry was committed in this term or earlier. */
        readonly by: number;
        readonly event: number;
        /** The server led this term, and committed the entry by counting its copies. */
        readonly counted: number | undefined;
      }
    >();
    const copies = new CountedCopies(serversOf(cluster).length);
    return (act) => {
      copies.see(act);
      if (act.kind === 'delivered' || act.kind === 'sent') {
        const { message } = act;
        if (isOfServers(message) && !isPreVote(message)) {
          terms.set(act.node, Math.max(terms.get(act.node) ?? 0, message.term));
        }
      }
      if (act.kind === 'output' && act.output === 'applied') {
        const { index, term, command } = act.data;
        const by = Math.max(term, terms.get(act.node) ?? 0);
        const before = committed.get(index);
        if (before !== undefined && before.by <= by) return;
        const leads = copies.termWithoutCommit(act.node);
        const counted = leads !== undefined && leads > term ? leads : undefined;
        const { node: server, event } = act;
        committed.set(index, { term, text: told(command), server, by, event, counted });
      } else if (act.kind === 'sent' && act.message.kind === 'AppendEntries') {
        const { prevLogIndex, entries, term } = act.message;
        entries.forEach((entry, at) => {
          const index = prevLogIndex + 1 + at;
          const there = committed.get(index);
          if (there === undefined || term < there.by) return;
          if (contentOf(entry) === there.text && entry.term === there.term) return;
          const { words, advice } =
            wrongTermInOutput(cluster, { ...there, index }, entry) ??
            (there.counted === undefined
              ? howItWasLost(cluster, { ...there, index }, { leader: act.node, term })
              : { words: countedWords(index, there), advice: COUNTS_ITS_OWN_TERM });
          report(
            `${act.node} leads term ${term} with ${contentOf(entry)} at index ${index}, where ` +
              `${there.server} has applied ${there.text} of term ${there.term} (#${there.event})${words}`,
            undefined,
            advice,
          );
        });
      }
    };
  },
  {
    advice:
      'Either the entry was applied before a majority had it for good, on their disks, or the leader was elected by servers with a newer log than its own. Which servers had the entry when it was applied, and which of them voted for this leader?',
  },
);

const COUNTS_ITS_OWN_TERM =
  'A leader commits by counting only entries of its own term: log[N].term === currentTerm. What is before them is committed with them.';

function countedWords(
  index: number,
  { server, term, counted }: { server: NodeId; term: number; counted: number | undefined },
): string {
  return `. ${server} was the leader of term ${counted} then, and committed index ${index} by counting copies of an entry of term ${term}, before a majority had an entry of term ${counted}`;
}

/** Rules from part A on. */
export const electionInvariants = [
  oneLeaderATerm,
  oneVoteATerm,
  electedByAMajority,
  termsNeverGoBack,
  laterTermsAreTaken,
  whatIsStaleIsRejected,
];

/** Rules from part B on: Figure 3. */
export const safetyInvariants = [
  oneLeaderATerm,
  oneVoteATerm,
  termsNeverGoBack,
  whatIsStaleIsRejected,
  logsMatch,
  leadersHaveWhatIsCommitted,
  sameCommandAtAnIndex,
  appliedInOrder,
  candidatesNameTheirLastTerm,
];

function contentOf(entry: Entry): string {
  switch (entry.kind) {
    case 'command':
      return told(entry.command);
    case 'no-op':
      return 'no-op';
    case 'members':
      return `the configuration ${entry.members.join(', ')}`;
  }
}

/** Messages of the Pre-Vote phase name a future term. */
function isPreVote(message: ServerMessage): boolean {
  return 'preVote' in message && message.preVote === true;
}

function isOfServers(message: Message): message is ServerMessage {
  return 'term' in message;
}
