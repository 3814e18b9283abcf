// Makes clusters of parts A and B, brings them into a view, and describes views in sentences.

import type { ClusterSpec, OutputAct, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../contract.ts';
import { DEAD_AFTER_MS, PING_EVERY_MS, VIEW_SERVICE } from '../given.ts';
import { lineUpOf, toldLineUp } from './causes/line-up.ts';
import { whyNoChange } from './causes/stall.ts';
import type { Asked, Service } from './service-types.ts';

export type { Asked, Service };
export type ViewAct = OutputAct<PrimaryBackup, 'view'>;

/** The longest time from a failure to the next view, with a margin: the server is silent, the view service notices it, and the primary learns of the view. */
export const NEXT_VIEW_WITHIN_MS: number = 2 * DEAD_AFTER_MS + 10 * PING_EVERY_MS;

/** Servers `s1` to `s<servers>`, clients `c1` …, and the view service. A message takes 5 ms unless `network` says otherwise. */
export function service(
  subject: Subject<PrimaryBackup>,
  options: { servers?: number; clients?: number } & Omit<ClusterSpec<PrimaryBackup>, 'nodes'> = {},
): Service {
  const { servers = 2, clients = 0, network, ...spec } = options;
  const named = (letter: string, count: number, role: string): [NodeId, string][] =>
    Array.from({ length: count }, (_, index) => [`${letter}${index + 1}`, role]);
  const nodes = Object.fromEntries([
    [VIEW_SERVICE, 'view-service'],
    ...named('s', servers, 'server'),
    ...named('c', clients, 'client'),
  ]);
  return subject.cluster({ ...spec, nodes, network: { delayMs: 5, ...network } });
}

/** The view that the view service began last. */
export function latestView(cluster: Service): ViewAct | undefined {
  return cluster.outputs('view').at(-1);
}

/** A view in a sentence: `view 2 (primary s1, backup s2)`. */
export function toldView(view: ViewAct | undefined): string {
  return view === undefined ? 'no view' : toldLineUp(lineUpOf(view));
}

/** Runs the cluster until the latest view has these members. If `backup` is `undefined`, the view may have any backup or none. */
export async function reachView(
  cluster: Service,
  primary: NodeId,
  backup: NodeId | null | undefined,
  why: string,
): Promise<void> {
  const second =
    backup === undefined ? '' : backup === null ? ' and no backup' : ` and backup ${backup}`;
  await cluster.runUntil(
    () => {
      const view = latestView(cluster)?.data;
      return view?.primary === primary && (backup === undefined || view.backup === backup);
    },
    {
      withinMs: NEXT_VIEW_WITHIN_MS,
      what: `${VIEW_SERVICE} begins a view with primary ${primary}${second}: ${why}`,
      cause: () => whyNoChange(cluster),
    },
  );
}

/** Makes a cluster in which `s1` is the primary and `s2` its backup. */
export async function primaryAndBackup(
  subject: Subject<PrimaryBackup>,
  options: Parameters<typeof service>[1] = {},
): Promise<Service> {
  const cluster = service(subject, { servers: 2, ...options });
  await settleAs(cluster, 's1', 's2');
  return cluster;
}

/** Makes one server primary and another backup: the view service hears first only the primary, then also the backup, and last all servers. */
export async function settleAs(cluster: Service, primary: NodeId, backup: NodeId): Promise<void> {
  for (const server of cluster.nodesOf('server')) {
    if (server !== primary) cluster.cutOneWay(server, VIEW_SERVICE);
  }
  await reachView(cluster, primary, null, `it is the first server that ${VIEW_SERVICE} hears`);
  cluster.heal();
  for (const server of cluster.nodesOf('server')) {
    if (server !== primary && server !== backup) cluster.cutOneWay(server, VIEW_SERVICE);
  }
  await reachView(cluster, primary, backup, `${backup} is the only other server that it hears`);
  await cluster.runFor(4 * PING_EVERY_MS);
  cluster.heal();
  await cluster.runFor(2 * PING_EVERY_MS);
}

/** Cuts nodes off from all others, both ways, until the network heals. */
export function cutOff(cluster: Service, ...nodes: readonly NodeId[]): void {
  cluster.partition(
    nodes,
    cluster.nodes.filter((node) => !nodes.includes(node)),
  );
}
