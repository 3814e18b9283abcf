// Explains a follower that stays behind: it has told its leader which index it lacks, and the leader does not send it.

import type { Finding, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { Chronicle, type Reign } from '../chronicle.ts';
import { acknowledgedIn } from './evidence.ts';
import { except, type RaftAct, type RaftCluster } from '../raft-cluster.ts';
import { gotIn, sentIn } from './steps.ts';

/** After so many other messages, the leader is not merely slow. */
const ENOUGH_MESSAGES = 10;

export function unsentEntry(cluster: RaftCluster, { kind }: Violation): Finding<Raft> | undefined {
  const reign = Chronicle.of(cluster).latestReign;
  if (reign === undefined || kind === 'invariant') return undefined;
  return except(cluster, reign.leader)
    .map((follower) => unsentTo(cluster, reign, follower))
    .find((found) => found !== undefined);
}

/** The first index that a follower lacks, if this act is its refusal and says that its log is too short. */
export function missingIn(act: RaftAct): number | undefined {
  if (!('message' in act) || act.message.kind !== 'AppendEntriesReply') return undefined;
  const { message } = act;
  return message.success || message.conflictTerm !== undefined ? undefined : message.conflictIndex;
}

function unsentTo(
  cluster: RaftCluster,
  { leader, term, election }: Reign,
  follower: NodeId,
): Finding<Raft> | undefined {
  const acts = cluster.acts.filter(({ event }) => event >= election.event);
  const own = acts.filter(({ node }) => node === follower);
  const refusals = gotIn({ acts }, 'AppendEntriesReply').filter(
    (act) => act.from === follower && act.message.term === term && missingIn(act) !== undefined,
  );
  const index = refusals.map(missingIn).at(-1);
  const refusal = refusals.find((act) => missingIn(act) === index);
  if (index === undefined || refusal === undefined) return undefined;
  if (own.some((act) => acknowledgedIn(act, term) >= index)) return undefined;
  const since = {
    acts: acts.filter(
      (act) =>
        act.kind === 'sent' &&
        act.node === leader &&
        act.to === follower &&
        act.event >= refusal.event,
    ),
  };
  const told = `${follower} told ${leader} that it lacks index ${index} (#${refusal.event})`;
  const snapshots = sentIn(since, 'InstallSnapshot');
  const [snapshot] = snapshots;
  if (snapshot !== undefined) {
    const later = refusals.filter(({ event }) => event > snapshot.event);
    const hasArrived = gotIn({ acts: own }, 'InstallSnapshot').length > 0;
    if (snapshots.length > 1 || hasArrived || later.length < ENOUGH_MESSAGES) return undefined;
    return {
      sentence: `${leader} sent ${follower} a snapshot (#${snapshot.event}), which never arrived. It then got ${later.length} refusals of ${follower}, and never sent a snapshot again`,
      isWhole: true,
      at: later[0] ?? refusal,
      advice:
        'The network may lose an InstallSnapshot. Do not wait for its reply for ever: send the snapshot again after a refusal, or with a later heartbeat. Raise matchIndex only when the reply arrives.',
    };
  }
  const sent = sentIn(since, 'AppendEntries');
  const early = sent.filter(({ message }) => message.prevLogIndex < index);
  const isSent = early.some(
    ({ message }) => message.prevLogIndex + message.entries.length >= index,
  );
  const mayBeDiscarded = cluster.outputs('snapshot-taken').some(({ node }) => node === leader);
  if (isSent || mayBeDiscarded || sent.length < ENOUGH_MESSAGES) return undefined;
  const sentence = `${told}. ${leader} has sent it ${sent.length} AppendEntries since then, and none has that entry`;
  const [back] = early;
  if (back !== undefined) {
    return {
      sentence: `${sentence}, although it went back to prevLogIndex ${back.message.prevLogIndex} (#${back.event})`,
      isWhole: true,
      at: back,
      advice:
        'After a refusal, send the entries from nextIndex on again. If you limit the messages in flight, or pause a follower, reset that with the refusal: a lost message never gets a reply.',
    };
  }
  return {
    sentence: `${sentence}: it never went back to a prevLogIndex below ${index}`,
    isWhole: true,
    at: refusal,
    advice:
      'After a refusal, move nextIndex back to conflictIndex, also if you have sent later entries already. If matchIndex keeps it from going back, matchIndex is too high: take it from the matchIndex of a reply, never from nextIndex or from the end of your log.',
  };
}
