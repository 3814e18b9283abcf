// Steps that hold requests for votes back until their receiver has just heard its leader (dissertation §4.2.3).

import type { NodeId } from '@netsplit/simulator';
import { HEARTBEAT_MS } from '../given.ts';
import { actsOf, gotIn, type Sent, sentIn } from './causes/steps.ts';
import { holdLink, lose, nextSent } from './next-message.ts';
import type { RaftCluster } from './raft-cluster.ts';

export interface Roles {
  readonly leader: NodeId;
  readonly voter: NodeId;
  readonly rivals: readonly NodeId[];
}

/** Holds the rivals' messages to the voter back. The leader does not hear the rivals, and the voter cannot win. */
export function holdQuestions(cluster: RaftCluster, roles: Roles): void {
  keepTheLeader(cluster, roles);
  for (const rival of roles.rivals) holdLink(cluster, rival, roles.voter);
}

/** Lets time pass until the voter replies to its leader. */
export function nextHeartbeatReply(
  cluster: RaftCluster,
  { leader, voter }: Roles,
): Promise<Sent<'AppendEntriesReply'>> {
  return nextSent(cluster, voter, 'AppendEntriesReply', `${voter} replies to ${leader}`);
}

/**
 * Lets the held requests arrive at once. Fails if the voter grants one for a later term, or takes that term.
 *
 * @param heard the voter's last reply to its leader, which is at most a heartbeat old
 * @param situation the first sentence of a failure
 */
export async function expectRefusals(
  cluster: RaftCluster,
  roles: Roles,
  heard: Sent<'AppendEntriesReply'>,
  { situation, advice }: { readonly situation: string; readonly advice: string },
): Promise<void> {
  const { leader, voter } = roles;
  if (!heard.message.success) return;
  cluster.heal();
  keepTheLeader(cluster, roles);
  for (const from of roles.rivals) lose(cluster, { from });
  await cluster.runFor(HEARTBEAT_MS / 2);
  const own = actsOf(cluster, voter, heard.event);
  const wrong = sentIn(own, 'RequestVoteReply').find(
    ({ message }) => message.term > heard.message.term,
  );
  // A server may take a later term from any other message.
  const hasLearned = own.acts.some(
    (act) =>
      act.kind === 'delivered' &&
      act.message.kind !== 'RequestVote' &&
      !('preVote' in act.message && act.message.voteGranted) &&
      'term' in act.message &&
      act.message.term > heard.message.term,
  );
  if (wrong === undefined || hasLearned) return;
  const { term, voteGranted, preVote } = wrong.message;
  const asked = gotIn(own, 'RequestVote').find(({ message }) => message.term === term);
  const deed = voteGranted
    ? `granted ${wrong.to} a ${preVote ? 'pre-vote' : 'vote'} for term ${term}`
    : `refused ${wrong.to} with term ${term}, which only a request for votes had named`;
  cluster.expect(
    false,
    `${situation}. ${voter} replied to ${leader} in term ${heard.message.term} (#${heard.event}). Before ELECTION_TIMEOUT_MIN_MS had passed, it ${deed}${asked ? ` (#${asked.event})` : ''}`,
    wrong,
    advice,
  );
}

function keepTheLeader(cluster: RaftCluster, { leader, voter, rivals }: Roles): void {
  lose(cluster, { from: voter, message: 'RequestVote' });
  for (const from of rivals) lose(cluster, { from, to: leader });
}
