// A scene of part C: a leader sends an entry before it syncs it, loses it in a crash, and leads the very next term. A follower's
// acknowledgement of the lost entry arrives then (§5.1; dissertation §10.2.1).

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, latestLeader, propose } from '../cluster-scenes.ts';
import { carries, put, told } from '../commands.ts';
import { holdLink, lose } from '../next-message.ts';
import { except, type RaftCluster } from '../raft-cluster.ts';
import { stopClock, untilItStands } from '../stopped-clocks.ts';

/** A write, and a message to each of two followers. */
const EFFECTS_BEFORE_THE_SYNC = 3;

const LOST = put('x', 'lost');

/** @param newCluster makes a cluster of three servers */
export async function acknowledgeALostEntry(newCluster: () => RaftCluster): Promise<void> {
  for (let effects = 1; effects <= EFFECTS_BEFORE_THE_SYNC; effects++)
    await crashAndLeadAgain(newCluster(), effects);
}

async function crashAndLeadAgain(cluster: RaftCluster, afterEffects: number): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [follower = '', voter = ''] = except(cluster, leader);
  for (const server of [follower, voter]) stopClock(cluster, server);
  lose(cluster, { to: voter, message: 'AppendEntries' });
  lose(cluster, { to: follower, message: 'RequestVote' });
  holdLink(cluster, follower, leader);
  cluster.crash(leader, { afterEffects, ignoreTimers: true, disk: 'synced' });
  propose(cluster, leader, LOST);
  await cluster.runFor(1);
  // A leader whose handler had fewer effects is still up.
  cluster.crash(leader, { disk: 'synced' });
  await cluster.runFor(HEARTBEAT_MS);
  const arrival = gotIn(actsOf(cluster, follower), 'AppendEntries').find(({ message }) =>
    carries(message, LOST),
  );
  if (arrival === undefined) return;
  lose(cluster, { message: 'AppendEntries' });
  cluster.restart(leader);
  if (!(await isElectedAtOnce(cluster, leader, voter))) return;
  const since = cluster.eventCount;
  propose(cluster, leader, put('x', 2));
  await cluster.runFor(1);
  cluster.heal();
  lose(cluster, { from: leader });
  await cluster.runFor(2 * HEARTBEAT_MS);
  const { prevLogIndex, entries } = arrival.message;
  expectNoCommit(cluster, leader, since, prevLogIndex + entries.length);
}

async function isElectedAtOnce(
  cluster: RaftCluster,
  candidate: NodeId,
  voter: NodeId,
): Promise<boolean> {
  await untilItStands(cluster, candidate, [voter]);
  const untilMs = cluster.nowMs + ELECTION_TIMEOUT_MAX_MS;
  while (latestLeader(cluster) !== candidate && cluster.nowMs < untilMs) await cluster.runFor(5);
  return latestLeader(cluster) === candidate;
}

/** A no-op may have taken the index of the lost entry. Then only leaderCommit shows the commit. */
function expectNoCommit(cluster: RaftCluster, leader: NodeId, since: number, index: number): void {
  const own = actsOf(cluster, leader, since);
  const reply = gotIn(own, 'AppendEntriesReply').find(
    ({ message }) => message.success && message.matchIndex >= index,
  );
  const commit =
    cluster.outputs('applied').find(({ node, data }) => node === leader && data.index >= index) ??
    sentIn(own, 'AppendEntries').find(({ message }) => message.leaderCommit >= index);
  if (reply === undefined || commit === undefined || commit.event < reply.event) return;
  const term = cluster.outputs('elected').at(-1)?.data.term;
  cluster.expect(
    false,
    `${leader} takes index ${index} for committed in term ${term}, although none of its entries of that term has arrived. It got a reply of term ${reply.message.term} from ${reply.from} (#${reply.event}), which acknowledges ${told(LOST)}. ${leader} had sent that entry before it crashed`,
    commit,
    'Drop every AppendEntriesReply whose term is not currentTerm, also one of the term just before. If you send an entry before you sync it, a crash may take it from your log, and another entry gets its index.',
  );
}
