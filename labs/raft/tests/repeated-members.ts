// A leader may begin its term with an entry that repeats the members. That is a no-op, and no change.

import type { NodeId } from '@netsplit/simulator';
import type { Entry } from '../given.ts';
import { Chronicle } from './chronicle.ts';
import type { RaftCluster } from './raft-cluster.ts';

/** An index and a term name one entry, and all entries before it. */
const nameOf = (index: number, term: number): string => `${index} ${term}`;

/** Whether a sent configuration is the first entry of its term, and may have the members of the configuration before it. */
export function mayRepeatTheMembers(
  cluster: RaftCluster,
  index: number,
  { term, members }: { readonly term: number; readonly members: readonly NodeId[] },
  leaderCommit: number,
): boolean {
  const sent = sentEntries(cluster);
  let step = sent.get(nameOf(index, term));
  if (step === undefined || step.termBefore === term) return false;
  do step = sent.get(nameOf(--index, step.termBefore));
  while (step !== undefined && step.entry.kind !== 'members');
  // A leader may crash before it sends an entry. Until that entry is committed, it may be any configuration.
  if (step === undefined && index > leaderCommit) return true;
  const before =
    step?.entry.kind === 'members' ? step.entry.members : Chronicle.of(cluster).members;
  return before.length === members.length && before.every((member) => members.includes(member));
}

function sentEntries({ acts }: RaftCluster): Map<string, { entry: Entry; termBefore: number }> {
  const sent = new Map<string, { entry: Entry; termBefore: number }>();
  for (const act of acts) {
    if (act.kind !== 'sent' || act.message.kind !== 'AppendEntries') continue;
    const { prevLogIndex, prevLogTerm, entries } = act.message;
    for (const [at, entry] of entries.entries()) {
      const termBefore = entries[at - 1]?.term ?? prevLogTerm;
      sent.set(nameOf(prevLogIndex + 1 + at, entry.term), { entry, termBefore });
    }
  }
  return sent;
}
