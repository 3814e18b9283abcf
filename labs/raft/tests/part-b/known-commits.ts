// Scenes of part B: a leader keeps what it knows to be committed, and its followers apply it (Figure 2).

import type { Command } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { actsOf, type Got, gotIn, sentIn } from '../causes/steps.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, latestLeader, propose } from '../cluster-scenes.ts';
import { carries, put, told } from '../commands.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, type RaftCluster, scatter } from '../raft-cluster.ts';
import { connect, crown } from '../reigns.ts';
import { stopClock } from '../stopped-clocks.ts';

/** Longer than a leader needs to commit a command, also one that waits for a heartbeat. */
const LATE_MS = 5 * HEARTBEAT_MS;

const ROUND_TRIP_MS = 10;

/** A leader commits an entry without one follower. It leads again, and sends that follower the entry once. */
export async function sendAnOldCommit(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [follower = '', next = '', ...voters] = except(cluster, leader);
  const command = put('x', 2);
  stopClock(cluster, follower);
  cutOff(cluster, follower);
  if ((await agreeOn(cluster, command, { by: except(cluster, follower) })) !== leader) return;
  // The leader in between is cut off before any of its entries arrives.
  await crown(cluster, next, voters);
  await crown(cluster, leader, voters);
  const since = cluster.eventCount;
  connect(cluster, leader, [follower, ...voters]);
  cluster.resume(follower);
  const arrivals = (): Got<'AppendEntries'>[] =>
    gotIn(actsOf(cluster, follower, since), 'AppendEntries').filter(({ message }) =>
      carries(message, command),
    );
  const untilMs = cluster.nowMs + LATE_MS;
  await cluster.runUntil(() => arrivals().length > 0 || cluster.nowMs >= untilMs, {
    withinMs: 2 * LATE_MS,
    what: `${leader} sends ${told(command)} to ${follower}`,
  });
  const [arrival] = arrivals();
  // The follower may have stood for election, and deposed the leader. Then the scene shows nothing.
  if (arrival?.from !== leader) return;
  scatter(cluster);
  expectCommitIn(cluster, arrival, command);
  await cluster.runFor(2 * HEARTBEAT_MS);
  const [reply] = sentIn(actsOf(cluster, follower, arrival.event), 'AppendEntriesReply').slice(-1);
  if (reply?.message.success !== true) return;
  cluster.expect(
    Chronicle.of(cluster).appliersOf(command).has(follower),
    `${follower} accepted ${told(command)} with a leaderCommit that covers it (#${arrival.event}), and has not applied it`,
    arrival,
    'After each AppendEntries that you accept, append its entries, raise commitIndex to min(leaderCommit, index of its last entry), and apply. The term of the entry does not matter to a follower: §5.4.2 limits only the counting of the leader.',
  );
}

/** The acknowledgement of one command arrives after a later command is committed. */
export async function acknowledgeLate(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [follower = '', other = ''] = except(cluster, leader);
  lose(cluster, { from: other });
  const late = { message: 'AppendEntriesReply', from: follower, verdict: 'delay' } as const;
  propose(cluster, leader, put('x', 2));
  const atMs = cluster.nowMs;
  cluster.inject({ kind: 'rule', atMs, ...late, byMs: LATE_MS, forMs: ROUND_TRIP_MS });
  await cluster.runFor(ROUND_TRIP_MS);
  const command = put('x', 3);
  propose(cluster, leader, command);
  await cluster.runFor(LATE_MS - ROUND_TRIP_MS);
  // No later reply may raise the commit index again.
  lose(cluster, { from: follower });
  await cluster.runFor(2 * ROUND_TRIP_MS);
  if (latestLeader(cluster) !== leader) return;
  const since = cluster.eventCount;
  propose(cluster, leader, put('x', 4));
  await cluster.runFor(HEARTBEAT_MS);
  for (const arrival of gotIn(actsOf(cluster, follower, since), 'AppendEntries'))
    expectCommitIn(cluster, arrival, command);
}

/** A message with entries has the commit index of its sender, or the index of its own last entry if that is lower. */
function expectCommitIn(
  cluster: RaftCluster,
  { from, message, sentBy }: Got<'AppendEntries'>,
  command: Command,
): void {
  const { prevLogIndex, entries, leaderCommit } = message;
  const applied = cluster
    .outputs('applied')
    .find(({ node, data }) => node === from && told(data.command) === told(command));
  if (applied === undefined || applied.event >= sentBy || entries.length === 0) return;
  const { index } = applied.data;
  cluster.expect(
    leaderCommit >= Math.min(index, prevLogIndex + entries.length),
    `${from} has applied index ${index} (#${applied.event}), and later sent entries up to index ${prevLogIndex + entries.length} with leaderCommit ${leaderCommit}`,
    cluster.sent(({ event }) => event === sentBy)[0],
    'commitIndex only grows until a crash: neither a change of role nor a late reply lowers it. In a message with entries, send it as leaderCommit, and do not limit it to the follower’s matchIndex.',
  );
}
