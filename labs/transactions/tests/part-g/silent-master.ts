// Part G. A scene of G2. No shard moves, and no node can reach the master.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER, PATIENCE_MS } from '../../given.ts';
import { groups, transact } from '../../scenarios/clusters.ts';
import { isolate } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { commits } from '../workloads.ts';
import { store, SWAP } from './groups.ts';

const LOSS_MS = 100;

export async function withoutTheMaster(subject: Subject<Transactions>): Promise<void> {
  const cluster = store(subject, { nodes: groups(1), network: { delayMs: 5 } });
  // Nodes may ask the master once before they begin.
  await commits(cluster, 'c1', SWAP);
  isolate(cluster, MASTER);
  await cluster.runFor(2 * PATIENCE_MS);
  const links = cluster.nodesOf('server').map((to): [string, string] => ['c1', to]);
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links, forMs: LOSS_MS });
  await answeredIn(
    cluster,
    cluster.request('c1', transact(SWAP)),
    `${MASTER} is cut off, and no shard has moved. The messages of c1 were lost for the first ${LOSS_MS} ms of r2`,
    'Clients and servers go on with the configuration that they have. A client repeats its request on a timer. It may ask the master too, but does not wait for that reply.',
  );
}
