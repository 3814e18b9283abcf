// Explains a chain that has the right servers in a wrong order.

import type { Violation } from '@netsplit/harness';
import { MASTER } from '../../given.ts';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';

/** Finds a new server before one that was in the chain already, in a run without crashes. */
export function misplacedNewcomer(cluster: Service, violation: Violation): Finding | undefined {
  if (violation.kind !== 'stalled' || !violation.goal.startsWith(`${MASTER} begins`))
    return undefined;
  const [before, latest] = lineUpsOf(cluster).slice(-2);
  if (!before || !latest || cluster.acts.some(({ kind }) => kind === 'crashed')) return undefined;
  const at = latest.servers.findIndex((server) => !before.servers.includes(server));
  const behind = latest.servers.slice(at + 1).find((server) => before.servers.includes(server));
  if (at < 0 || behind === undefined) return undefined;
  return {
    sentence: `${latest.servers[at]} is new in that chain, and comes before ${behind}, which was in chain ${before.number} already`,
    at: latest.act,
    advice:
      'Begin the next chain with the servers that stay, in their present order. Add each new server behind them, whatever its name is.',
  };
}
