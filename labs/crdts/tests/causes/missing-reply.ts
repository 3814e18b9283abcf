// Part D: finds a node that has stopped replying to a higher tier. No verdict depends on it.

import type { Explainer } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS, tierOf } from '../../given.ts';

/** Fewer messages in half of `SETTLE_MS` may be late ones. */
const LEAST_MESSAGES = 3;

export const missingReply: Explainer<Crdts> = (cluster, { sentence }) => {
  if (!/^after \d+ ms of gossip/.test(sentence)) return undefined;
  const spanMs = SETTLE_MS / 2;
  const sent = cluster.sent(({ atMs }) => atMs > cluster.nowMs - spanMs);
  const arrivals = cluster.delivered(
    ({ atMs, from, node }) => atMs > cluster.nowMs - spanMs && tierOf(from) > tierOf(node),
  );
  // A count stops at its first silent link, so the phones come first.
  for (const { from, node } of arrivals.toSorted((a, b) => tierOf(b.from) - tierOf(a.from))) {
    const states = arrivals.filter((act) => act.from === from && act.node === node);
    const last = states.at(-1);
    const hasReplied = sent.some((act) => act.node === node && act.to === from);
    if (hasReplied || last === undefined || states.length < LEAST_MESSAGES) continue;
    return {
      sentence: `In the last ${spanMs} ms, ${node} has got ${states.length} messages from ${from}, and has sent it none`,
      at: last,
      advice:
        'Reply to every state of a higher tier, even if it changes nothing. The first reply may be lost, or its receiver may crash before it has saved the result.',
    };
  }
  return undefined;
};
