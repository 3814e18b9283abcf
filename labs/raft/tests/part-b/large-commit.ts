// A scene of part B: a follower learns at once that many entries are committed (Figure 2, Rules for Servers).

import { agreeOnMany, BACKLOG_WITHIN_MS } from '../backlog.ts';
import { firstApplication } from '../causes/evidence.ts';
import { actsOf, type Got, gotIn } from '../causes/steps.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

/** With one entry for each heartbeat, these take three seconds. */
const COMMANDS = 60;

/** Allows for a server that applies entries on a timer. */
const APPLIED_WITHIN_MS = 2000;

export async function commitManyAtOnce(cluster: RaftCluster): Promise<void> {
  const [follower = ''] = except(cluster, await agreeOn(cluster, put('x', 0)));
  stopClock(cluster, follower);
  lose(cluster, { to: follower });
  await agreeOnMany(cluster, 'x', COMMANDS, except(cluster, follower));
  const last = put('x', COMMANDS);
  const index = firstApplication(cluster, last)?.data.index ?? 0;
  cluster.heal();
  cluster.resume(follower);
  await runUntilSeen(
    cluster,
    (act) =>
      act.kind === 'sent' &&
      act.node === follower &&
      'matchIndex' in act.message &&
      act.message.matchIndex >= index,
    {
      withinMs: BACKLOG_WITHIN_MS,
      what: `${follower} acknowledges the entries that it has missed`,
    },
  );
  const hasIt = (): boolean => Chronicle.of(cluster).appliersOf(last).has(follower);
  const tellingAll = (): Got<'AppendEntries'> | undefined =>
    gotIn(actsOf(cluster, follower), 'AppendEntries')
      .slice(-1)
      .find(
        ({ message: { leaderCommit, prevLogIndex, entries } }) =>
          Math.min(leaderCommit, prevLogIndex + entries.length) >= index,
      );
  // A leader may send the commit index only with its next message.
  for (let ms = 0; ms < APPLIED_WITHIN_MS && tellingAll() === undefined; ms += 5) {
    await cluster.runFor(5);
  }
  const told = tellingAll();
  cutOff(cluster, follower);
  for (let ms = 0; ms < APPLIED_WITHIN_MS && !hasIt(); ms += 50) await cluster.runFor(50);
  const applied = cluster.outputs('applied').findLast(({ node }) => node === follower);
  cluster.expect(
    hasIt() || told === undefined,
    `${follower} got leaderCommit ${told?.message.leaderCommit} (#${told?.event}), and has acknowledged all those entries. Then no message reached it for ${APPLIED_WITHIN_MS} ms, and it has applied them only up to index ${applied?.data.index}`,
    applied,
    'commitIndex may grow by many entries at once. Apply in a loop, until lastApplied has reached commitIndex, and wait for no further message.',
  );
}
