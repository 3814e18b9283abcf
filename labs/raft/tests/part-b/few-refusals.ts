// The verdict of B8: how often two followers refuse entries until they have caught up, and why.

import type { NodeId } from '@netsplit/simulator';
import { gotIn, sentIn } from '../causes/steps.ts';
import type { RaftCluster } from '../raft-cluster.ts';

const MOST_REFUSALS = 20;

const SKIPPED_ENTRIES =
  'Your search for the place where the logs agree is fast enough. But later messages begin after entries that the follower never got. If you limit the entries of a message and move nextIndex on when you send, move it only behind the last entry of that message.';

/** A failure has the test's own advice, unless skipped entries have caused most refusals and the search is within its limit. */
export function expectFewRefusals(
  cluster: RaftCluster,
  followers: readonly NodeId[],
  fromMs: number,
): void {
  const replies = sentIn(cluster, 'AppendEntriesReply').filter(
    ({ node, atMs }) => atMs >= fromMs && followers.includes(node),
  );
  const refusals = replies.filter(({ message }) => !message.success);
  if (refusals.length <= MOST_REFUSALS) return;
  const sentence = `${followers.join(' and ')}, each with fifty entries of one term too many, and eighty too few, refused AppendEntries ${refusals.length} times until they agreed`;
  const later = refusals.filter(({ node, event }) =>
    replies.some((reply) => reply.node === node && reply.message.success && reply.event < event),
  );
  const skipping = later.filter(({ event }) => refusesUnsentEntries(cluster, event));
  const others = refusals.length - skipping.length;
  cluster.expect(
    others >= skipping.length || others > MOST_REFUSALS,
    `${sentence}. ${skipping.length} times the leader had found where their logs agree, and its message began after an entry that it had not sent yet`,
    skipping[0],
    SKIPPED_ENTRIES,
  );
  cluster.expect(false, sentence, refusals[MOST_REFUSALS]);
}

/** Whether the message of this event begins after an entry that its leader has never sent to that follower. */
function refusesUnsentEntries(cluster: RaftCluster, event: number): boolean {
  const refused = gotIn(cluster, 'AppendEntries').find((got) => got.event === event);
  if (refused === undefined) return false;
  const { prevLogIndex: index, term } = refused.message;
  return !sentIn(cluster, 'AppendEntries').some(
    ({ to, message, event: sentAt }) =>
      sentAt < event &&
      to === refused.node &&
      message.term === term &&
      message.prevLogIndex < index &&
      index <= message.prevLogIndex + message.entries.length,
  );
}
