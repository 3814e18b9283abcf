// Part B. Explains a line without an answer by a client that no longer asks for it.

import type { Explainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { LONGEST_PAUSE_MS, WAIT_LESS } from './long-timer.ts';

/** Finds a client that has an open request, and has sent nothing for longer than any pause may be. */
export const clientStoppedAsking: Explainer<FirstContact> = (cluster, { kind }) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (kind !== 'stalled' || open === undefined) return undefined;
  const at = cluster.sent(({ node }) => node === open.node).at(-1);
  if (at === undefined || at.atMs < open.invokedAtMs) return undefined;
  if (cluster.nowMs - at.atMs <= LONGEST_PAUSE_MS) return undefined;
  return {
    sentence: `${open.id} has no answer, and ${open.node} has sent nothing for ${Math.round(cluster.nowMs - at.atMs)} ms, since #${at.event}`,
    isWhole: true,
    at,
    advice:
      `Look at the client, and make part A pass first. It asks for ${open.id} until it has the answer to ${open.id}: no other reply ` +
      `ends that, and no limit on the attempts or the time. ${WAIT_LESS}`,
  };
};
