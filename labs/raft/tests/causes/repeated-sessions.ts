// Finds the first server that applies a retry. It compares sessions, because random clients often ask for equal commands.

import { Chronicle } from '../chronicle.ts';
import { told } from '../commands.ts';
import type { Application, RaftCluster } from '../raft-cluster.ts';
import { nameOf } from './client-steps.ts';
import { actsOf, sentIn, type WrongStep } from './steps.ts';

const SKIPS_A_COPY =
  'Every server notes the session of each command that it applies, whatever its kind. Right before it applies an entry, it looks there, and skips a sequence number that is not above the last one of that client.';

export function appliedRetry(cluster: RaftCluster): WrongStep | undefined {
  const sessions = sessionsOfEntries(cluster);
  const firsts = new Map<string, Application>();
  for (const at of Chronicle.of(cluster).applications) {
    const { index, term, command } = at.data;
    const session = sessions.get(`${index} ${term} ${told(command)}`);
    if (session === undefined) continue;
    const first = firsts.get(session) ?? at;
    firsts.set(session, first);
    if (index <= first.data.index) continue;
    const source = sourceOf(cluster, first.data.index, at);
    return {
      sentence: `${at.node} applied index ${index}, a copy of index ${first.data.index}: both entries are of ${session}. ${source.sentence}`,
      at,
      advice: source.advice,
    };
  }
  return undefined;
}

/** Index, term and command of each entry that a leader has sent → its session. */
function sessionsOfEntries(cluster: RaftCluster): ReadonlyMap<string, string> {
  const sessions = new Map<string, string>();
  for (const { message } of sentIn(cluster, 'AppendEntries')) {
    for (const [at, entry] of message.entries.entries()) {
      if (entry.kind !== 'command' || !entry.session) continue;
      const index = message.prevLogIndex + 1 + at;
      sessions.set(`${index} ${entry.term} ${told(entry.command)}`, nameOf(entry.session));
    }
  }
  return sessions;
}

/** How the server that applies the copy should have known of the first entry. */
function sourceOf(cluster: RaftCluster, index: number, copy: Application): Omit<WrongStep, 'at'> {
  const { node } = copy;
  const before = actsOf(cluster, node).acts.filter(({ event }) => event <= copy.event);
  const crash = before.findLast(({ kind, event }) => kind === 'crashed' && event < copy.event);
  const outputs = before.filter((act) => act.kind === 'output');
  const covering = outputs.filter((act) => 'index' in act.data && act.data.index >= index);
  const sinceStart = covering.filter(({ event }) => event > (crash?.event ?? 0));
  const installed = sinceStart.findLast(({ output }) => output === 'snapshot-installed');
  if (installed !== undefined) {
    return {
      sentence: `${node} had installed a snapshot that covers index ${index} (#${installed.event})`,
      advice: `The snapshot that a leader sends has the sessions as of its last index, and the follower replaces its own with them. If yours does, check the rule itself. ${SKIPS_A_COPY}`,
    };
  }
  const own = sinceStart.find((act) => act.output === 'applied' && act.data.index === index);
  if (own !== undefined) {
    return {
      sentence: `${node} had applied index ${index} itself (#${own.event}), and has neither restarted nor installed a snapshot since`,
      advice: `${SKIPS_A_COPY}${crash ? ' An entry keeps its session on the disk, too.' : ''}`,
    };
  }
  if (crash === undefined)
    return { sentence: `${node} had not applied index ${index}`, advice: SKIPS_A_COPY };
  return {
    sentence: `${node} has not applied index ${index} since its crash (#${crash.event})`,
    advice:
      'Write the sessions to the disk with each snapshot, taken or installed, and restore them in onStart together with the store.',
  };
}
