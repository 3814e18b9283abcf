// Explains an early election by a server that has taken the leader of its own term for a leader of an earlier one.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { gotIn, sentIn, stepsOf } from './steps.ts';

export const refusedLeader: Explainer<Raft> = (cluster, { sentence }) => {
  const [, heard] = /ms after it heard .* \(#(\d+)\)/.exec(sentence) ?? [];
  const step = stepsOf(cluster).find(({ event }) => event === Number(heard));
  if (step === undefined) return undefined;
  const [request] = gotIn(step, 'AppendEntries');
  const [at] = sentIn(step, 'AppendEntriesReply');
  if (at === undefined || at.message.success || at.message.term !== request?.message.term)
    return undefined;
  if (typeof at.message.prevLogIndex === 'number') return undefined;
  return {
    sentence: `At #${at.event}, ${at.node} refused that AppendEntries without a prevLogIndex, as if its term were over`,
    at,
    advice:
      'The sender of an AppendEntries of your own term is its leader, even if you are a candidate or have voted for another server. Become a follower and set the election timer anew. Only then check the log.',
  };
};
