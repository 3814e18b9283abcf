// Explains a chain that keeps a crashed server, although the next head has the state.

import type { Violation } from '@netsplit/harness';
import { DEAD_AFTER_MS, MASTER } from '../../given.ts';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf, placeWithoutState } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** For a failure that names a crashed head, if the server behind it has the state and still pings. */
export function unusedReport(cluster: Service, { kind, sentence }: Violation): Finding | undefined {
  const [head = '', next] = lineUpsOf(cluster).at(-1)?.servers ?? [];
  if (kind !== 'stalled' || next === undefined || cluster.isUp(head)) return undefined;
  if (!sentence.includes(`${MASTER} still keeps`) || placeWithoutState(cluster, next))
    return undefined;
  const copy = cluster.outputs('joined').findLast(({ node }) => node === next);
  const ping = new Traffic(cluster).arrivals(next, MASTER).at(-1);
  if (!copy || !ping || ping.atMs < cluster.nowMs - DEAD_AFTER_MS) return undefined;
  return {
    sentence: `${next} took the state for its present place at #${copy.event}, so it may become head`,
    advice: `Look at the ping of #${ping.event}: it has to say that ${next} has the state for the place that it got in chain ${copy.data.chain}. If it does, look at what ${MASTER} keeps of it. A server may get several places in one life, and the report for a later one replaces that for an earlier one.`,
  };
}
