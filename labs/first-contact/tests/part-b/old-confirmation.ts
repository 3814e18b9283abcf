// Part B: an old copy of an open request carries an old confirmation. It does not make older requests new again.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { ANSWER_WITHIN_MS, answered, exchange, silence, slowness } from '../exchange.ts';
import { expectEachOnce } from './each-once.ts';

/** Time for two retries with the longest pause: one of each line. */
const LATE_MS = 4000;

/** The first attempt for the second line comes this long before that for the first line. */
const AHEAD_MS = 20;

/**
 * Fails a server that takes the confirmation of each request which it does not drop, and so lowers its number. The first attempts
 * for two lines come late. The second line is still open then, and its retries have confirmed the first.
 */
export async function expectNumberNeverLowered(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { faults: [slowness('c1', SERVER, LATE_MS, 12)] });
  const first = cluster.request('c1', { kind: 'print', line: 'one' });
  await cluster.runUntil(() => cluster.outputs('printed').length > 0 || first.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: 'a line is printed, though its first message is slow',
  });
  // The reply is under way, so the first attempt for the second line confirms nothing.
  const atMs = cluster.nowMs;
  const delayMs = Math.max(LATE_MS - AHEAD_MS - atMs, 0);
  cluster.inject({ ...slowness('c1', SERVER, delayMs, 4), atMs });
  const second = cluster.request('c1', { kind: 'print', line: 'two' });
  await answered(cluster, 'a line is answered, though its first message is slow', first);
  cluster.inject({ ...silence(SERVER, 'c1', LATE_MS), atMs: cluster.nowMs });
  // No retry comes between the two old copies: it would raise the number again.
  cluster.inject({ ...silence('c1', SERVER, 3 * AHEAD_MS), atMs: LATE_MS - 2 * AHEAD_MS });
  await cluster.runFor(LATE_MS);
  await expectEachOnce(
    cluster,
    [first, second],
    'the first attempts for both lines came late',
    "An old copy of 'two' came just before that of 'one', and it carries an old confirmation. The server must not lower its number for " +
      'it, also if that request is still open. Keep the greater of the two numbers: Math.max(kept, confirmed).',
  );
}
