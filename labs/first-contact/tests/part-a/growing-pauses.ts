// Part A: a pause that grows very slowly needs its limit, too.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { LONGEST_PAUSE_MS } from '../causes/long-timer.ts';
import { exchange, type Exchange, LONG_SILENCE_MS, MANY_EVENTS } from '../exchange.ts';

/** A pause that grows by a millisecond with each attempt passes its limit after 19 minutes. */
const LONGER_SILENCE_MS = 30 * 60_000;

/** With a twentieth of a millisecond, that takes six hours. */
const LONGEST_SILENCE_MS = 16 * LONGER_SILENCE_MS;

/** A pause that grows by a fiftieth of a millisecond passes its limit after fewer events than this. */
const MOST_EVENTS = 150_000;

/** Whether the pauses of c1 still grow at the end of a long silence, and a longer run is cheap enough. Only such a client gets one. */
export function isSlowingDown(cluster: Exchange): boolean {
  const [middle, last] = [pausesIn(cluster, 1), pausesIn(cluster, 2)];
  if (last.length < 0.9 * middle.length && cluster.nowMs < LONGEST_SILENCE_MS) return true;
  // A small step hardly changes the number of attempts. But without chance, each late pause is longer than an earlier one.
  const [earlierMs = Infinity] = middle;
  const [laterMs = 0] = last;
  const isGrowing = laterMs > earlierMs && last.every((pauseMs) => pauseMs >= laterMs);
  return isGrowing && cluster.eventCount < MOST_EVENTS;
}

/** The pauses of c1 that ended in a third of the run: 0, 1 or 2. */
function pausesIn(cluster: Exchange, third: number): readonly number[] {
  const thirdMs = cluster.nowMs / 3;
  const attempts = cluster.sent(({ node }) => node === 'c1');
  return attempts.flatMap(({ atMs }, at) =>
    Math.floor(atMs / thirdMs) === third ? [atMs - (attempts[at - 1]?.atMs ?? 0)] : [],
  );
}

/** Fails a client whose pause grows by a small step with each attempt, and has no limit. */
export async function expectGrowthToEnd(subject: Subject<FirstContact>): Promise<void> {
  // A client may look at the clock once in each millisecond, so the limit of events grows with the time.
  const maxEvents = MANY_EVENTS * (LONGEST_SILENCE_MS / LONG_SILENCE_MS);
  const cluster = exchange(subject, { maxEvents });
  cluster.partition(['c1'], [SERVER]);
  cluster.request('c1', { kind: 'echo', text: 'hello' });
  await cluster.runFor(LONGER_SILENCE_MS);
  expectPausesLimited(cluster);
  while (isSlowingDown(cluster)) {
    await cluster.runFor(cluster.nowMs);
    expectPausesLimited(cluster);
  }
}

function expectPausesLimited(cluster: Exchange): void {
  const copies = cluster.sent(({ node }) => node === 'c1');
  const late = copies.findIndex(
    ({ atMs }, at) => Math.round((copies[at + 1]?.atMs ?? cluster.nowMs) - atMs) > LONGEST_PAUSE_MS,
  );
  cluster.expect(
    late === -1,
    `the pauses of c1 go on growing: after ${late + 1} attempts, it waited for more than ${LONGEST_PAUSE_MS} ms`,
    copies[late],
    'A link may be cut for any time, so a pause that grows needs a limit, however small its steps are. Wait at most one second: Math.min(1000, pause).',
  );
}
