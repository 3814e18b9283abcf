// Finds a server that takes an index for committed before it can know that (Figure 2). Only for clusters whose members do
// not change.

import type { NodeId } from '@netsplit/simulator';
import { majority } from '../../given.ts';
import { type RaftAct, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { gotIn, sentIn, type Step, type StepCheck, type WrongStep } from './steps.ts';

interface Knowledge {
  /** The highest index that the server may take for committed. */
  committed: number;
  /** The highest leaderCommit that it has received. */
  leaderCommit: number;
  /** The end of the messages that it has not refused, for each term. */
  readonly accepted: Map<number, number>;
  /** Its term and each follower's highest matchIndex in that term, while it leads. */
  reign?: { readonly term: number; readonly matches: Map<NodeId, number> } | undefined;
}

export function commitSteps(cluster: RaftCluster): StepCheck {
  const servers = new Map<NodeId, Knowledge>();
  return (step) => {
    const known: Knowledge = servers.get(step.node) ?? {
      committed: 0,
      leaderCommit: 0,
      accepted: new Map(),
    };
    servers.set(step.node, known);
    learnAsFollower(known, step);
    learnAsLeader(known, step, majority(serversOf(cluster).length));
    for (const act of step.acts) {
      const claim = claimIn(act);
      if (claim === undefined || !(claim.index > known.committed)) continue;
      return known.reign === undefined
        ? untold(known, act, claim)
        : uncounted(cluster, known.reign, act, claim);
    }
    return undefined;
  };
}

function learnAsFollower(known: Knowledge, step: Step): void {
  for (const { message } of gotIn(step, 'InstallSnapshot')) {
    known.committed = Math.max(known.committed, message.lastIncludedIndex);
  }
  for (const { message } of gotIn(step, 'AppendEntries')) {
    const { term, prevLogIndex, entries, leaderCommit } = message;
    if (term > (known.reign?.term ?? 0)) known.reign = undefined;
    known.leaderCommit = Math.max(known.leaderCommit, leaderCommit);
    if (sentIn(step, 'AppendEntriesReply').some((reply) => !reply.message.success)) continue;
    const end = Math.max(known.accepted.get(term) ?? 0, prevLogIndex + entries.length);
    known.accepted.set(term, end);
    known.committed = Math.max(known.committed, Math.min(known.leaderCommit, end));
  }
}

function learnAsLeader(known: Knowledge, step: Step, needed: number): void {
  for (const act of step.acts) {
    if (act.kind === 'crashed') known.reign = undefined;
    if (act.kind === 'output' && act.output === 'elected') {
      known.reign = { term: act.data.term, matches: new Map() };
    }
    const { reign } = known;
    if (act.kind !== 'delivered' || !('matchIndex' in act.message)) continue;
    if (act.message.term !== reign?.term) continue;
    reign.matches.set(act.from, Math.max(reign.matches.get(act.from) ?? 0, act.message.matchIndex));
  }
  if (known.reign === undefined) return;
  const matches = [Infinity, ...known.reign.matches.values()].sort((one, other) => other - one);
  known.committed = Math.max(known.committed, matches[needed - 1] ?? 0);
}

/** An act that says that an index is committed. */
interface Claim {
  readonly index: number;
  readonly words: string;
}

function claimIn(act: RaftAct): Claim | undefined {
  if (act.kind === 'output' && act.output === 'applied') {
    return { index: act.data.index, words: `${act.node} applied index ${act.data.index}` };
  }
  if (act.kind !== 'sent' || act.message.kind !== 'AppendEntries') return undefined;
  const { leaderCommit: index } = act.message;
  return { index, words: `${act.node} sent leaderCommit ${index}` };
}

function untold(known: Knowledge, at: RaftAct, { index, words }: Claim): WrongStep {
  const why =
    index > known.leaderCommit
      ? `the highest leaderCommit that it has received is ${known.leaderCommit}`
      : 'it has accepted no AppendEntries of this leader that reaches that index';
  return {
    sentence: `${words}, but ${why}`,
    at,
    advice:
      'A follower raises commitIndex only when it accepts an AppendEntries, to the smaller of leaderCommit and prevLogIndex + entries.length. It applies entries only up to commitIndex, also after a restart.',
  };
}

function uncounted(
  cluster: RaftCluster,
  { term, matches }: NonNullable<Knowledge['reign']>,
  at: RaftAct,
  { index, words }: Claim,
): WrongStep {
  const holders = [...matches].filter(([, match]) => match >= index).map(([node]) => node);
  const servers = serversOf(cluster).length;
  const followers = holders.length === 0 ? 'no follower had' : `only ${holders.join(' and ')} had`;
  const old = gotIn(cluster, 'AppendEntriesReply').findLast(
    ({ node, event, message }) =>
      node === at.node &&
      event <= at.event &&
      message.term < term &&
      message.success &&
      message.matchIndex >= index,
  );
  const sentence = `${words} as leader of term ${term}, but ${followers} acknowledged that index to it in this term, and a majority of ${servers} servers is ${majority(servers)}`;
  return old === undefined
    ? {
        sentence,
        at,
        advice:
          'commitIndex begins at 0, and an entry is committed when majority(…) of all servers have it. Count the leader once, and each follower whose matchIndex has reached the entry. matchIndex begins at 0, and grows only to the matchIndex of a successful reply.',
      }
    : {
        sentence: `${sentence}. ${old.from} had acknowledged that index in term ${old.message.term} (#${old.event})`,
        at,
        advice:
          'An acknowledgement of an earlier term counts for nothing. Drop a reply whose term is not currentTerm, and set every matchIndex to 0 after each election. Then commit what majority(…) of all servers have.',
      };
}
