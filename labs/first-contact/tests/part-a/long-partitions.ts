import { labTest, type Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../../given.ts';
import { LONGEST_PAUSE_MS, WAIT_LESS } from '../causes/long-timer.ts';
import {
  answered,
  EVENTUALLY_MS,
  exchange,
  type Exchange,
  LONG_SILENCE_MS,
  longSilence,
  MANY_EVENTS,
} from '../exchange.ts';
import { expectGrowthToEnd, isSlowingDown } from './growing-pauses.ts';
import { expectLaterPausesShort, expectNoPauseTooShort } from './later-pauses.ts';
import { expectEcho } from './own-answers.ts';

// Part A: a client keeps asking through a long partition, neither too often nor too seldom.

/** Long enough to show how often a client asks again. */
const PARTITION_MS = 60_000;

/** A client may send its request at most once in each round trip. */
const MOST_COPIES = PARTITION_MS / ROUND_TRIP_MS;

export const aPartitionOnlyDelays = labTest<FirstContact>({
  id: 'A5',
  title:
    'a client that is cut off keeps trying, with patience, and finishes once the network heals',
  reading: { work: 'waldo-1994', section: 'Partial Failure and Concurrency' },
  guide:
    'Never give up: to the client a partition is a long silence, and it ends. But do not flood the ' +
    'link either. If you wait longer after each attempt, stop growing at one second or so.',
  run: async (subject) => {
    const cluster = exchange(subject);
    cluster.partition(['c1'], [SERVER]);
    const hello = cluster.request('c1', { kind: 'echo', text: 'hello' });
    await cluster.runFor(PARTITION_MS);
    cluster.expect(
      !hello.answered,
      `c1 answered ${hello.id} while it was cut off from ${SERVER}`,
      hello,
      hello.answeredAtMs === hello.invokedAtMs
        ? 'c1 responded at once, without a reply. Call this.respond only in Client.onMessage, with the answer of the server.'
        : undefined,
    );
    const copies = cluster.sent(({ node }) => node === 'c1');
    cluster.expect(copies.length > 0, `c1 was asked ${hello.id} and has sent nothing at all`);
    const hasTimer = cluster.pending().some(({ kind, node }) => kind === 'timer' && node === 'c1');
    const lastFired = cluster.acts.findLast(({ kind, node }) => kind === 'timer' && node === 'c1');
    cluster.expect(
      copies.some(({ atMs }) => atMs >= PARTITION_MS - LONGEST_PAUSE_MS),
      `c1 tried ${copies.length} times, and not once in the last ${LONGEST_PAUSE_MS} ms of the partition: it gave up, or ` +
        'pauses too long to notice soon that the network has healed',
      (hasTimer ? undefined : lastFired) ?? copies.at(-1),
      hasTimer
        ? `Only an answer ends the retries. ${WAIT_LESS} If the pause grows, limit it with Math.min(1000, pause), not with Math.max.`
        : 'Only an answer ends the retries, but c1 has no timer now. A timer fires once: set it again with each attempt, however many there were.',
    );
    expectShortPauses(cluster);
    cluster.expect(
      copies.length <= MOST_COPIES,
      `c1 sent the same request ${copies.length} times in ${PARTITION_MS} ms: more than one for each ` +
        `round trip of ${ROUND_TRIP_MS} ms`,
      copies[MOST_COPIES],
      'Look at the pause that onTimer gives to setTimer: it has to be longer than ROUND_TRIP_MS, like the first one. Keep one timer for a request, and send one message when it fires.',
    );
    cluster.heal();
    await answered(cluster, 'the request is answered once the network has healed', hello);
    expectEcho(cluster, hello);
    await expectNoGivingUp(subject);
    await expectLaterPausesShort(subject);
    await expectNoPauseTooShort(subject);
  },
});

/** Expects that c1 never waits long between two messages. It must have had an open request all that time. */
function expectShortPauses(cluster: Exchange): void {
  const copies = cluster.sent(({ node }) => node === 'c1');
  for (const [at, copy] of copies.entries()) {
    const pauseMs = Math.round((copies[at + 1] ?? copy).atMs - copy.atMs);
    cluster.expect(
      pauseMs <= LONGEST_PAUSE_MS,
      `c1 waited ${pauseMs} ms between two attempts: too long to notice soon that the network has healed`,
      copy,
      WAIT_LESS,
    );
  }
}

/** Fails a client that gives up after some minutes or some thousand attempts, or whose pauses grow slowly and without a limit. */
async function expectNoGivingUp(subject: Subject<FirstContact>): Promise<void> {
  const faults = [longSilence('c1', SERVER, 0)];
  const cluster = exchange(subject, { faults, maxEvents: MANY_EVENTS });
  const hello = cluster.request('c1', { kind: 'echo', text: 'hello' });
  await cluster.runFor(LONG_SILENCE_MS);
  expectShortPauses(cluster);
  const last = cluster.sent(({ node }) => node === 'c1').at(-1);
  await cluster.runUntil(() => hello.answered, {
    withinMs: EVENTUALLY_MS,
    what: 'the request is answered after six minutes in which all that c1 sent was lost',
    cause: () =>
      last === undefined || cluster.sent(({ atMs }) => atMs > last.atMs).length > 0
        ? undefined
        : {
            sentence: `c1 gave up: it sent its last message at ${Math.round(last.atMs)} ms`,
            at: last,
            advice:
              'Only an answer ends the retries. Remove the limit on their time or their number: a link may be cut for any time.',
          },
  });
  expectEcho(cluster, hello);
  if (isSlowingDown(cluster)) await expectGrowthToEnd(subject);
}
