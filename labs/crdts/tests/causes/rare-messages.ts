// Finds a node that sends too rarely, or to the wrong peers, in a test whose time for gossip has run out. No verdict depends on it.

import type { Explainer } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, SETTLE_MS, tierOf } from '../../given.ts';

const OUT_OF_TIME = /^after \d+ ms of gossip/;
/** In F3, a write and its commit cross four links. Longer rounds than this may not leave the time for that. */
const SLOW_MS = SETTLE_MS / 4;

/** Speaks only if each node still has regular rounds, and all of them are slow. */
export const slowRounds: Explainer<Crdts> = (cluster, { sentence }) => {
  if (!OUT_OF_TIME.test(sentence)) return undefined;
  let shortestMs = Infinity;
  for (const node of cluster.nodes) {
    const timers = cluster.acts.filter((act) => act.kind === 'timer' && act.node === node);
    const pauses = timers.slice(1).map(({ atMs }, index) => atMs - (timers[index]?.atMs ?? 0));
    const pauseMs = pauses.at(-1);
    const silenceMs = cluster.nowMs - (timers.at(-1)?.atMs ?? 0);
    if (pauseMs === undefined || silenceMs > pauseMs) return undefined;
    shortestMs = pauses.reduce((least, one) => Math.min(least, one), shortestMs);
  }
  if (shortestMs <= SLOW_MS) return undefined;
  return {
    sentence: `Each device has waited at least ${Math.round(shortestMs)} ms between two timers`,
    advice: `A write, and then its commit, may need a round for each link on the way. First make a round every GOSSIP_MS (${GOSSIP_MS} ms), and run the test again.`,
  };
};

/** A phone or a gateway has long tried only links that are cut. These tests allow five times `SETTLE_MS`. */
export const untriedLink: Explainer<Crdts> = (cluster, { sentence }) => {
  if (!OUT_OF_TIME.test(sentence)) return undefined;
  const spanMs = 4 * SETTLE_MS;
  const sent = cluster.sent(({ atMs }) => atMs > cluster.nowMs - spanMs);
  const delivered = cluster.delivered(({ atMs }) => atMs > cluster.nowMs - spanMs);
  for (const source of cluster.nodes) {
    const lower = cluster.nodes.filter((node) => tierOf(node) === tierOf(source) - 1);
    const tries = sent.filter(({ node, to }) => node === source && lower.includes(to));
    const arrivals = delivered.filter(({ node, from }) => from === source && lower.includes(node));
    const untried = lower.filter((node) => !tries.some(({ to }) => to === node));
    const last = tries.at(-1);
    if (last === undefined || arrivals.length > 0 || untried.length === 0) continue;
    return {
      // The rest of the sentence may send the reader after a token, which is not to blame.
      sentence: `${sentence.split('. ')[0]}. In the last ${spanMs} ms, no message of ${source} to ${last.to} has arrived, and ${source} has sent none to ${untried.join(' or ')}`,
      isWhole: true,
      at: last,
      advice:
        'A link may be cut for ever. So a phone tries every gateway, and a gateway tries every hub: any of them may be the only one that it reaches.',
    };
  }
  return undefined;
};
