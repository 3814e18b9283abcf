// Part B: the replicas delete their first slots while one of them still lacks the later ones, and then they restart.

import { explainedTest, labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { withGuide } from '../causes/guides.ts';
import { whereItStops, whoIsBehind } from '../causes/log-stalls.ts';
import { deletedWhileLacking } from '../causes/lacking-replica.ts';
import { onlyStores } from '../causes/only-stores.ts';
import {
  except,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { ALONE_MS, favour, lawsWith } from '../steering.ts';
import { DELETED_WITHIN_MS, expectToCatchUp } from './catching-up.ts';

const guide =
  'Delete only the slots that every replica has applied. Compare whole names on the disk: slot/1 is the beginning of slot/10. After a restart, your saved store does not tell how far the others are.';

/** Their slots have two digits, and begin like the first. */
const LATER_COMMANDS = 11;
const LATE_MS = 500;

interface Parts {
  readonly leader: NodeId;
  readonly follower: NodeId;
  readonly away: NodeId;
}

/** The leader hears that `away` has the first command only when the others have many more. */
async function deleteTheFirstSlot(cluster: LogCluster): Promise<Parts> {
  await getDone(cluster, 'c1', put('x', 'a'));
  const leader = lastHeardBy(cluster, 'c1');
  const [away = '', follower = ''] = except(cluster, leader);
  const late = { from: away, to: leader, delayMs: LATE_MS, forMs: LATE_MS };
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, ...late });
  await cluster.runFor(2 * HEARTBEAT_MS);
  cluster.crash(away);
  for (let at = 0; at < LATER_COMMANDS; at++) await getDone(cluster, 'c1', put('y', at));
  await cluster.runFor(LATE_MS + DELETED_WITHIN_MS);
  // A crash takes back a deletion until something is synced.
  await getDone(cluster, 'c1', put('z', 'b'));
  await cluster.runFor(HEARTBEAT_MS);
  return { leader, follower, away };
}

function restartBoth(cluster: LogCluster, { leader, follower }: Parts): Promise<void> {
  return restart(cluster, leader, follower);
}

/** The leader leads again after its restart, and then crashes for good. Only the follower has the slots. */
async function restartTheLeader(cluster: LogCluster, { leader, follower }: Parts): Promise<void> {
  cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: follower, forMs: ALONE_MS });
  await restart(cluster, leader);
  await cluster.runFor(2 * ALONE_MS);
  cluster.crash(leader);
}

/** The replica that was away leads. It learns the later slots from promises, which a design may keep apart from its log. */
async function restartBothToFollow(
  cluster: LogCluster,
  { leader, follower, away }: Parts,
): Promise<void> {
  cluster.restart(away);
  await favour(cluster, away, [leader, follower]);
}

const test = labTest<ReplicatedLog>({
  id: 'B84',
  title: 'replicas that delete their first slots keep the later ones, also after a restart',
  reading: { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' },
  guide,
  run: async (subject) => {
    for (const restarts of [restartBoth, restartTheLeader, restartBothToFollow]) {
      const cluster = logCluster(subject, { invariants: lawsWith(guide), maxEvents: 1_000_000 });
      const parts = await deleteTheFirstSlot(cluster);
      await restarts(cluster, parts);
      if (!cluster.isUp(parts.away)) cluster.restart(parts.away);
      await expectToCatchUp(cluster, parts.away, 'c1');
    }
  },
});

export const keptSlots: LabTest = explainedTest(
  test,
  onlyStores,
  ...[deletedWhileLacking, whereItStops, whoIsBehind].map(withGuide),
);
