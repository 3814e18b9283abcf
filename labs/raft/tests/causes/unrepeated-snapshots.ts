// Explains a stall in which a leader has sent its snapshot, the follower never got it, and the leader sends it no more.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { actsOf, gotIn, sentIn } from './steps.ts';

/** A leader may let a few refusals pass while it waits for the reply to its snapshot. */
const MOST_REFUSALS = 20;

export const unrepeatedSnapshot: Explainer<Raft> = (cluster, { kind, sentence }) => {
  const last = sentIn(cluster, 'InstallSnapshot').at(-1);
  if (kind !== 'stalled' || last === undefined) return undefined;
  // An earlier explainer has found the lost snapshot.
  if (sentence.includes('never arrived')) return undefined;
  const { node, to, event } = last;
  const { term, lastIncludedIndex: index } = last.message;
  const hasArrived = gotIn(actsOf(cluster, to), 'InstallSnapshot').some(
    ({ message }) => message.lastIncludedIndex >= index,
  );
  const replies = gotIn(actsOf(cluster, node, event), 'AppendEntriesReply').filter(
    ({ from, message }) => from === to && message.term === term,
  );
  const [at] = replies;
  if (hasArrived || at === undefined || replies.length < MOST_REFUSALS) return undefined;
  if (replies.some(({ message }) => message.success)) return undefined;
  return {
    sentence: `${sentence.split('. ')[0]}. It goes wrong at #${at.event}: the snapshot that ${node} sent to ${to} (#${event}) never arrived. ${to} has refused ${replies.length} AppendEntries since, and ${node} has not sent a snapshot again`,
    at,
    isWhole: true,
    advice:
      'A snapshot may be lost, and then no reply comes. If you wait for that reply, let a refusal or a timeout end the wait, and send the snapshot again. Raise matchIndex only when the reply arrives: otherwise it keeps nextIndex from going back.',
  };
};
