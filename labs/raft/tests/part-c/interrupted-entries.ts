// Scenes of part C: a follower crashes between two writes, while it stores entries in a log that has some already.

import type { NodeId } from '@netsplit/simulator';
import { HEARTBEAT_MS } from '../../given.ts';
import { firstApplication } from '../causes/evidence.ts';
import { actsOf, sentIn, stepsOf } from '../causes/steps.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { restartAlone } from '../kept-promises.ts';
import { cutOff, except, type RaftCluster } from '../raft-cluster.ts';

/** Brings entries on their way, and returns the follower that gets them. */
type Approach = (cluster: RaftCluster) => Promise<NodeId>;

/** A crash inside the next handler of a server, just after a write. */
interface CrashPoint {
  /** The server's last event before that handler. */
  readonly event: number;
  readonly afterEffects: number;
}

/** The scene is played once for each write, so only so many are tried. */
const MOST_WRITES = 12;
const EFFECTS = new Set(['wrote', 'synced', 'sent', 'output', 'responded']);
const lost = put('x', 'lost');

/** A former leader learns that its last entry conflicts, and that the entry in its place is committed. */
export const aConflict: Approach = async (cluster) => {
  const old = await agreeOn(cluster, put('x', 1));
  cutOff(cluster, old);
  propose(cluster, old, lost);
  await agreeOn(cluster, put('x', 2), { by: except(cluster, old) });
  cluster.heal();
  return old;
};

/**
 * One message brings an entry that the follower has acknowledged, and a new one.
 *
 * @param lateMs a leader that sends each entry once repeats the first one only if the second overtakes it
 */
export const anOverlap =
  (lateMs: number): Approach =>
  async (cluster) => {
    const leader = await agreeOn(cluster, put('x', 1));
    const [follower = ''] = except(cluster, leader);
    const late = { from: leader, to: follower, verdict: 'delay', byMs: lateMs } as const;
    if (lateMs > 0) cluster.inject({ kind: 'rule', atMs: cluster.nowMs, forMs: 1, ...late });
    propose(cluster, leader, put('x', 2));
    await cluster.runFor(2);
    propose(cluster, leader, put('x', 3));
    return follower;
  };

/** @param newCluster returns a cluster with the same seed each time, so that the run is the same up to the crash */
export async function crashAfterEachWrite(
  newCluster: () => RaftCluster,
  approach: Approach,
): Promise<void> {
  const calm = newCluster();
  const follower = await approach(calm);
  const from = calm.eventCount;
  await calm.runFor(3 * HEARTBEAT_MS);
  for (const { event, afterEffects } of crashPoints(calm, follower, from).slice(0, MOST_WRITES)) {
    const cluster = newCluster();
    await approach(cluster);
    await cluster.runUntil(() => cluster.eventCount >= event, {
      withinMs: 4 * HEARTBEAT_MS,
      what: 'the run is the same as before, with the same seed',
    });
    cluster.crash(follower, { afterEffects, ignoreTimers: true, disk: 'kept' });
    for (let ms = 0; ms < 3 * HEARTBEAT_MS && cluster.isUp(follower); ms++) await cluster.runFor(1);
    if (!cluster.isUp(follower)) await expectAnEarlierState(cluster, follower, from);
  }
}

function crashPoints(cluster: RaftCluster, server: NodeId, from: number): CrashPoint[] {
  const steps = stepsOf(cluster).filter(({ node, event }) => node === server && event > from);
  return steps.flatMap(({ acts }, number) => {
    const event = steps[number - 1]?.event ?? from;
    return acts
      .filter(({ kind }) => EFFECTS.has(kind))
      .flatMap(({ kind }, at) => (kind === 'wrote' ? [{ event, afterEffects: at + 1 }] : []));
  });
}

async function expectAnEarlierState(
  cluster: RaftCluster,
  server: NodeId,
  from: number,
): Promise<void> {
  const crash = actsOf(cluster, server).acts.findLast(({ kind }) => kind === 'crashed');
  const index = Math.max(
    firstApplication(cluster, put('x', 1))?.data.index ?? 0,
    ...sentIn(actsOf(cluster, server, from), 'AppendEntriesReply').map(({ message }) =>
      message.success ? message.matchIndex : 0,
    ),
  );
  await restartAlone(cluster, server);
  const story = `A crash stopped ${server} just after a write (#${crash?.event}), and its disk kept all writes up to there`;
  cluster.expect(
    firstApplication(cluster, lost) === undefined,
    `${story}. After its restart it applied ${told(lost)}, which no other server ever had`,
    firstApplication(cluster, lost),
    'You need not save commitIndex. If you do, write it after the entries that it covers: until then, the disk may have other entries at these indexes.',
  );
  const request = sentIn(actsOf(cluster, server), 'RequestVote').at(-1);
  cluster.expect(
    request === undefined || request.message.lastLogIndex >= index,
    `${story}. It had applied or acknowledged index ${index}, and now says that its log ends at index ${request?.message.lastLogIndex}`,
    request,
    'A crash may come between any two writes, so each write must leave a state that keeps your promises. Never delete an entry to write it again: delete only from the first conflict on. The one record of restartJournal(…) needs the term, the vote and the whole log.',
  );
}
