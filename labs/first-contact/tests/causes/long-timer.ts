// Part A. Explains a missing retry by a timer that is too long.

import type { StallCause } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import type { Asked, Exchange } from '../exchange.ts';

/** The longest pause between two attempts. When the network heals, the user has to wait for the next attempt. */
export const LONGEST_PAUSE_MS = 1500;

export const WAIT_LESS =
  'Wait at most one second before a retry, also after many attempts. setTimer takes the length of the pause in milliseconds, so do not add this.now() to it.';

/** Finds a timer that c1 set for its first request, if none has fired so far. The sentence continues that of the test. */
export function longFirstTimer(cluster: Exchange): StallCause<FirstContact> | undefined {
  if (cluster.acts.some(({ kind, node }) => kind === 'timer' && node === 'c1')) return undefined;
  const at = cluster.acts.find(({ kind }) => kind === 'requested');
  const timer = cluster
    .pending()
    .find(({ kind, cause }) => kind === 'timer' && cause === at?.event);
  if (at === undefined || timer === undefined) return undefined;
  const sentence = `. At #${at.event}, c1 set its timer '${timer.name}' for ${Math.round(timer.atMs - at.atMs)} ms`;
  return { sentence, at, advice: WAIT_LESS };
}

/** Finds that c1 has an open request, and that even its next timer is too long for a retry. For a run with one client. */
export function nextTimerIsTooLong(
  cluster: Exchange,
  { id }: Asked,
): StallCause<FirstContact> | undefined {
  const [timer] = cluster
    .pending()
    .filter(({ kind, node }) => kind === 'timer' && node === 'c1')
    .toSorted((one, other) => one.atMs - other.atMs);
  const at = cluster.acts.find(({ event, node }) => event === timer?.cause && node === 'c1');
  if (timer === undefined || at === undefined) return undefined;
  const pauseMs = Math.round(timer.atMs - at.atMs);
  if (pauseMs <= LONGEST_PAUSE_MS) return undefined;
  return {
    sentence: `${id} has no answer. The next timer of c1 is '${timer.name}', which it set at #${at.event} for ${pauseMs} ms`,
    at,
    advice: `${WAIT_LESS} If the pause grows, limit it with Math.min(1000, pause), not with Math.max. If '${timer.name}' is not meant for retries, the timer for ${id} is missing.`,
  };
}
