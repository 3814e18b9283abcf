// Explains why a primary stays without a backup after the network has healed.

import type { StallCause } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { VIEW_SERVICE } from '../../given.ts';
import { latestView, type Service, toldView } from '../service.ts';
import { Traffic } from './traffic.ts';

/** Gives a cause only if the view service hears the primary and an idle server. The harness explains a server that has stopped. */
export function whyNoBackup(cluster: Service): StallCause<PrimaryBackup> | undefined {
  const view = latestView(cluster);
  if (view === undefined) return undefined;
  const { primary, number } = view.data;
  const traffic = new Traffic(cluster);
  const pings = cluster
    .nodesOf('server')
    .flatMap((server) => traffic.arrivals(server, VIEW_SERVICE).slice(-1))
    .filter((ping) => traffic.isRecent(ping));
  const own = pings.find(({ from }) => from === primary);
  const idle = pings.find(({ from }) => from !== primary);
  if (own === undefined || idle === undefined) return undefined;
  return {
    sentence: `${VIEW_SERVICE} keeps ${toldView(view)}, although it hears ${primary} (#${own.event}) and the idle ${idle.from} (#${idle.event})`,
    at: own.event > idle.event ? own : idle,
    advice: `If the ping of ${primary} does not name view ${number}, answer every ping with the present view. If it does, look at whom ${VIEW_SERVICE} takes for dead: a silent server is alive again when it is heard, and a primary that nobody has replaced keeps its part.`,
  };
}
