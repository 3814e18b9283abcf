// Part F: the leader is silent until the other proposer suspects it, again and again.

import type { Cluster, SentAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { DelayedSynod } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ballotsOf } from '../causes/patient-stalls.ts';

/** This outlasts a limit of half a minute. */
const LONGEST_SILENCE_MS = 32_000;
/** Patience that grows by 5 ms with each mistake gains more than two heartbeats in so many silences. */
const EQUAL_WAITS = 24;
/** Patience that doubles reaches its limit in the first few. */
const MOST_SILENCES = EQUAL_WAITS + 8;
/** Patience that has grown by so much in these silences reaches a limit of some seconds soon, so the scene goes on. */
const BRISK_GROWTH_MS = 1000;
/** Steps of 100 ms reach ten seconds in so many silences, and have time to stay there. */
const MOST_BRISK_SILENCES = 80 + EQUAL_WAITS;
/** Code with a fast timer reaches this first, and is not judged. */
const MOST_EVENTS = 100_000;
const STEP_MS = 10 * HEARTBEAT_MS;

/** Cuts the proposers apart until the follower begins a ballot, and returns that ballot's first Prepare. */
async function outwait(
  cluster: Cluster<DelayedSynod>,
  follower: NodeId,
): Promise<SentAct<DelayedSynod> | undefined> {
  const last = ballotsOf(cluster, follower).at(-1)?.message;
  const lastBallot = last?.kind === 'Prepare' ? last.ballot : 0;
  cluster.partition(['p1'], ['p2']);
  for (let silentMs = 0; silentMs < LONGEST_SILENCE_MS; silentMs += STEP_MS) {
    const before = cluster.acts.length;
    await cluster.runFor(STEP_MS);
    for (const act of cluster.acts.slice(before)) {
      if (act.kind !== 'sent' || act.node !== follower) continue;
      if (act.message.kind === 'Prepare' && act.message.ballot > lastBallot) return act;
    }
  }
  return undefined;
}

/** Patience that grows in small steps would need hours for a long silence, so it is enough that it still grows. */
export async function expectGrowingPatience(
  cluster: Cluster<DelayedSynod>,
  follower: NodeId,
): Promise<void> {
  const waitsMs: number[] = [];
  const mostSilences = (): number =>
    Math.max(...waitsMs) - Math.min(...waitsMs) >= BRISK_GROWTH_MS
      ? MOST_BRISK_SILENCES
      : MOST_SILENCES;
  while (waitsMs.length < mostSilences() && cluster.eventCount < MOST_EVENTS) {
    const fromMs = cluster.nowMs;
    const ballot = await outwait(cluster, follower);
    if (ballot === undefined) return;
    const waitMs = ballot.atMs - fromMs;
    waitsMs.push(waitMs);
    const latest = waitsMs.slice(-EQUAL_WAITS);
    cluster.expect(
      latest.length < EQUAL_WAITS || Math.max(...latest) - Math.min(...latest) >= HEARTBEAT_MS,
      `the leader was silent and then heard again, ${EQUAL_WAITS} times, and each time ${follower} began a ballot after about ${Math.round(waitMs)} ms. Its patience has stopped growing`,
      ballot,
    );
    // A detector may take the longest silence that it has seen for its time-out.
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.heal();
    await cluster.runFor(3 * HEARTBEAT_MS);
  }
}
