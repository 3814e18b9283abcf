// Explains a failure of a property of part C. Its runs are full of crashes, so a crash alone is no reason to blame the disk.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftAct, RaftCluster } from '../raft-cluster.ts';
import { firstWrongStep, type Scene } from './first-wrong-step.ts';
import { actsOf, sentIn, stepsOf, type WrongStep } from './steps.ts';

/** Stands between the advice of log-suspects.ts on the log and that on the handler. */
const THEN_THE_HANDLER = / If the log is right, check the handler of #\d+\. /;

const TRIGGERS = new Set<RaftAct['kind']>(['started', 'timer', 'delivered', 'requested']);

/** The first wrong step, unless a crash inside a handler comes before it: the checks know only whole handlers. */
export function stepAmongRestarts(cluster: RaftCluster, scene: Scene): WrongStep | undefined {
  const step = firstWrongStep(cluster, scene);
  const interrupted = stepsOf(cluster).find(
    ({ acts }) =>
      acts.some(({ kind }) => kind === 'crashed') && acts.some(({ kind }) => TRIGGERS.has(kind)),
  );
  if (step === undefined || step.at.event >= (interrupted?.event ?? Infinity)) return undefined;
  const [log, handler] = step.advice.split(THEN_THE_HANDLER);
  if (handler === undefined || lostAWrite(cluster, step.at)) return step;
  if (!isConsent(step.at) && !isRefusalOfACandidate(cluster, step.at))
    return isEntryOfThisLife(step) ? undefined : step;
  return {
    ...step,
    advice: `${handler} If your code does that, the log of ${step.at.node} went wrong earlier. ${log}`,
  };
}

/** A granted vote and an accepted AppendEntries rest on a comparison, which is the first suspect. */
function isConsent(act: RaftAct): boolean {
  if (act.kind !== 'sent') return false;
  const { message } = act;
  if (message.kind === 'RequestVoteReply') return message.voteGranted;
  return message.kind === 'AppendEntriesReply' && message.success;
}

/** The server has named its log in a RequestVote since its restart, and that was no wrong step. So the log has survived. */
function isRefusalOfACandidate(cluster: RaftCluster, at: RaftAct): boolean {
  if (at.kind !== 'sent' || at.message.kind !== 'AppendEntriesReply') return false;
  const before = actsOf(cluster, at.node).acts.filter(({ event }) => event < at.event);
  const acts = before.slice(before.findLastIndex(({ kind }) => kind === 'started'));
  return sentIn({ acts }, 'RequestVote').some(({ message }) => message.lastLogIndex > 0);
}

/** The server got the entry that it lacks after its last crash. Then neither the disk nor this handler is a likely cause. */
function isEntryOfThisLife({ sentence }: WrongStep): boolean {
  const [, entry, crash] = /of term \d+ \(#(\d+)\).* crashed \(#(\d+)\)/.exec(sentence) ?? [];
  return Number(entry) > Number(crash);
}

/** Whether the server of this act had crashed with a write that was not synced. */
function lostAWrite(cluster: RaftCluster, { node, event }: RaftAct): boolean {
  let isUnsynced = false;
  return actsOf(cluster, node).acts.some((act) => {
    if (act.kind === 'wrote' && act.value !== undefined) isUnsynced = true;
    if (act.kind === 'synced') isUnsynced = false;
    return act.kind === 'crashed' && act.event < event && isUnsynced;
  });
}

/** The guides of these tests are about lost state, which does not fit a stall without a known cause. */
export const bareStall: Explainer<Raft> = (_cluster, { kind, advice }) =>
  kind === 'stalled' && advice === undefined
    ? {
        advice:
          'First make parts A and B pass: their reports on stalls are shorter. If they pass, look at the last messages of the servers that are up. After restarts their terms and logs differ: does each take a later term from a reply, follow the leader of its term, and have an election timer?',
      }
    : undefined;
