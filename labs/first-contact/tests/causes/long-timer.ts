// Part A. Explains a missing retry by a timer that is too long.

import type { StallCause } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import type { Exchange } from '../exchange.ts';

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
