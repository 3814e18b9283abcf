// Finds a period of 0 ms. The rule about health takes its two probes for one, and fails only later.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf } from '../../given.ts';
import { isReport } from '../group.ts';

/** A member pinged another for the first time, and at the same moment a timer made it suspect that one. */
export const emptyPeriod: Explainer<Swim> = (cluster) => {
  const timers = new Set(
    cluster.acts.filter(({ kind }) => kind === 'timer').map(({ event }) => event),
  );
  for (const at of cluster.acts.filter(isReport)) {
    if (at.data.state !== 'suspect' || !timers.has(at.event)) continue;
    const { node, atMs, data } = at;
    const [ping] = cluster.sent(
      (act) => act.node === node && act.to === nodeOf(data.member) && act.message.kind === 'ping',
    );
    if (ping?.atMs !== atMs || ping.event >= at.event) continue;
    return {
      sentence: `Before that, ${node} had pinged ${ping.to} (#${ping.event}) and suspected it at the same moment (#${at.event}): that period lasted 0 ms`,
      at: ping,
      advice: 'A period lasts PERIOD_MS times (health + 1), and the health never falls below 0.',
    };
  }
  return undefined;
};
