import type { Violation } from '@netsplit/harness';
import { DEAD_AFTER_MS, MASTER } from '../../given.ts';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** Finds a master that has replaced the last tail too soon after its ping. For scenes in which no tail restarts. */
export function earlyMaster(cluster: Service, { kind }: Violation): Finding | undefined {
  const [before, latest] = lineUpsOf(cluster).slice(-2);
  const tail = before?.servers.at(-1);
  if (kind !== 'expectation' || !latest || !tail || latest.servers.includes(tail)) return undefined;
  const { atMs, event } = latest.act;
  const ping = new Traffic(cluster, atMs).arrivals(tail, MASTER).at(-1);
  const silentMs = Math.round(atMs - (ping?.atMs ?? 0));
  if (ping === undefined || silentMs >= DEAD_AFTER_MS) return undefined;
  return {
    sentence: `${MASTER} took ${tail} out at #${event}, only ${silentMs} ms after its last ping had arrived (#${ping.event})`,
    advice:
      'The tail counts on DEAD_AFTER_MS from its ping, so the master must wait at least that long after the ping arrived. Note this.now() at each ping, and compare with it.',
  };
}
