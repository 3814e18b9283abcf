import { DEAD_AFTER_MS } from '../../given.ts';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf, toldLineUp } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** Finds a server that has lost its place because it sent no ping. For scenes without crashes and pauses. */
export function stoppedPings(cluster: Service): Finding | undefined {
  const all = lineUpsOf(cluster);
  // The server may have a new place by now, so the latest line-up does not show its loss.
  const [loss] = all.flatMap((next, at) =>
    (all[at - 1]?.servers ?? [])
      .filter((server) => !next.servers.includes(server))
      .map((server) => ({ server, next })),
  );
  if (loss === undefined) return undefined;
  const { server, next } = loss;
  const { node, atMs, event } = next.act;
  const ping = new Traffic(cluster, atMs).lastSent(server, node);
  if (ping === undefined || atMs - ping.atMs < DEAD_AFTER_MS) return undefined;
  return {
    sentence: `${node} began ${toldLineUp(next)} at #${event}: ${server} was up, and had sent it nothing since #${ping.event}`,
    advice:
      'A server pings every PING_EVERY_MS, also while it is busy. setTimer replaces a running timer of the same name, so no message may set the timer of the pings anew.',
  };
}
