// A scene of part B: a server leads two terms, and only one term lies between them (§5.1).
//
// That is the least distance at which an old reply harms a leader without a crash: another leader needs a term of its own
// to replace the acknowledged entries. C25 has the scene with a crash, and with no term in between.

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn } from '../causes/steps.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { except, type RaftCluster } from '../raft-cluster.ts';
import { connect, crown, hearOneWay } from '../reigns.ts';
import { stopClock, untilItStands } from '../stopped-clocks.ts';

/** Long enough for two elections, each with a pre-vote that is refused at first. */
const REPLIES_TAKE_MS = 10 * ELECTION_TIMEOUT_MAX_MS;

/** More entries than the later terms commit, with their no-ops. */
const LOST_ENTRIES = 6;

/** The cluster needs five servers. */
export async function deliverARecentReply(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 'first'));
  const [follower = '', next = '', third = '', fourth = ''] = except(cluster, leader);
  const voters = [third, fourth];
  for (const server of [next, ...voters]) stopClock(cluster, server);
  connect(cluster, leader, [follower]);
  const slow = { message: 'AppendEntriesReply', from: follower, verdict: 'delay' } as const;
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...slow, byMs: REPLIES_TAKE_MS });
  const arrivesMs = cluster.nowMs + REPLIES_TAKE_MS;
  for (let count = 0; count < LOST_ENTRIES; count++) propose(cluster, leader, put('lost', count));
  await cluster.runFor(2 * HEARTBEAT_MS);
  cluster.resume(next);
  await crownAtOnce(cluster, next, voters);
  connect(cluster, next, [leader, ...voters]);
  await agreeOn(cluster, put('x', 'second'), { by: [leader, next, ...voters] });
  await crownAtOnce(cluster, leader, voters);
  // The elections took so long that the delayed replies are no longer under way. There is nothing left to test.
  if (cluster.nowMs >= arrivesMs - HEARTBEAT_MS) return;
  await cluster.runFor(arrivesMs - HEARTBEAT_MS - cluster.nowMs);
  // New entries fill the acknowledged indexes, so that the old replies name no index outside the log.
  const since = cluster.eventCount;
  hearOneWay(cluster, leader, [third], [follower]);
  for (let count = 0; count < LOST_ENTRIES; count++) propose(cluster, leader, put('new', count));
  await cluster.runFor(4 * HEARTBEAT_MS);
  expectNoNewCommit(cluster, since, third, follower);
}

/** The voters' clocks stand still until the candidate asks them, so that they use up no term. */
async function crownAtOnce(
  cluster: RaftCluster,
  candidate: NodeId,
  voters: readonly NodeId[],
): Promise<void> {
  connect(cluster, candidate, voters);
  for (const voter of voters) stopClock(cluster, voter);
  await untilItStands(cluster, candidate, voters);
  for (const voter of voters) cluster.resume(voter);
  await crown(cluster, candidate, voters);
}

function expectNoNewCommit(
  cluster: RaftCluster,
  since: number,
  holder: NodeId,
  follower: NodeId,
): void {
  const applied = cluster.outputs('applied').find(({ data }) => data.command.key === 'new');
  if (applied === undefined) return;
  const { node, event, data } = applied;
  const sentence = `only ${node} and ${holder} have ${told(data.command)}, two of five servers, and ${node} has applied it at index ${data.index} in term ${data.term}`;
  const reply = gotIn(actsOf(cluster, node, since), 'AppendEntriesReply').find(
    (act) =>
      act.from === follower &&
      act.event <= event &&
      act.message.success &&
      act.message.matchIndex >= data.index,
  );
  cluster.expect(
    reply === undefined,
    `${sentence}. Before that, it got a reply of term ${reply?.message.term} from ${follower} (#${reply?.event}), which acknowledges other entries`,
    applied,
  );
  cluster.expect(
    false,
    sentence,
    applied,
    'An entry is committed when majority(…) of all servers have acknowledged it in your present term. Set every matchIndex to 0 after each election.',
  );
}
