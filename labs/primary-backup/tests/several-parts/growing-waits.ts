// Parts B to D: a wait that grows by a fixed step needs minutes to get too long. Only a client with such a wait gets so long a cut.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, ROUND_TRIP_MS } from '../../given.ts';
import { ANSWER_WITHIN_MS, done, put } from '../clients.ts';
import { MANY_EVENTS } from '../long-runs.ts';
import { cutOff } from '../service.ts';
import type { AnyStore } from '../stores.ts';
import { told } from '../told.ts';

const SHORTEST_CUT_MS = 4000;

/** With a fixed step, the waits at the end of a cut are 1.4 times those in its middle. */
const GROWTH = 1.2;

/** A client that waits this long misses the time for an answer. */
const TOO_LONG_MS = ANSWER_WITHIN_MS + 2 * PING_EVERY_MS;

/** The longest wait between two messages up to `untilMs`. */
function longestWait(times: readonly number[], untilMs: number): number {
  return times.reduce(
    (longest, ms, at) => (ms > untilMs ? longest : Math.max(longest, ms - (times[at - 1] ?? ms))),
    0,
  );
}

/** c1 is cut off for as long as its waits grow, and the cut then ends right after a retry. */
export async function stopsBackingOff(
  store: AnyStore,
  subject: Subject<PrimaryBackup>,
): Promise<void> {
  const cluster = await store.begin(subject, 1, MANY_EVENTS);
  await done(cluster, 'c1', put('x', 'a'));
  cutOff(cluster, 'c1');
  const cutAtMs = cluster.nowMs;
  const times: number[] = [];
  let seen = cluster.acts.length;
  const runFor = async (ms: number): Promise<void> => {
    await cluster.runFor(ms);
    for (const { kind, node, atMs } of cluster.acts.slice(seen))
      if (kind === 'sent' && node === 'c1') times.push(atMs);
    seen = cluster.acts.length;
  };
  const longestMs = (): number => longestWait(times, cluster.nowMs);
  const isGrowing = (): boolean =>
    longestMs() > GROWTH * longestWait(times, (cutAtMs + cluster.nowMs) / 2);

  const write = cluster.request('c1', put('x', 'b'));
  await runFor(SHORTEST_CUT_MS);
  while (isGrowing() && longestMs() < TOO_LONG_MS) await runFor(PING_EVERY_MS);
  // The last retry must not be under way when the cut ends.
  await runFor(ROUND_TRIP_MS);
  cluster.heal();
  const healedAtMs = cluster.nowMs;
  await cluster.runUntil(() => write.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `c1 answers ${told(write.request)} once the network has healed`,
    cause: () => {
      const last = cluster.sent(({ node }) => node === 'c1').at(-1);
      const cut = `c1 was cut off for ${Math.round(healedAtMs - cutAtMs)} ms`;
      if (last === undefined || last.atMs > healedAtMs)
        return {
          sentence: cut,
          at: last ?? write,
          advice:
            'A client repeats its command until it has the answer. Follow its messages since the end of the cut.',
        };
      return {
        sentence: `${cut}, and has sent nothing since. Its longest wait between two messages was ${Math.round(longestMs())} ms`,
        at: last,
        advice:
          'A client retries until it has the answer. If its wait grows, also by a fixed step, stop the growth at about half a second.',
      };
    },
  });
}
