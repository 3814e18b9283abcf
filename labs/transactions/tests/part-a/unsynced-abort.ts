// Part A. A scene of A10: only the coordinator knows of its abort, and all participants would still vote yes.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import { agreement, begin, settle, untilPrepared, validity } from '../commit-rules.ts';
import { answered, isolate } from '../run.ts';

const advice =
  "c1 ran out of patience while all participants were in doubt, and restarted right after its answer. Sync an abort too before you answer 'aborted'. Otherwise a repeated request collects the same votes, and commits.";

export async function abortsAndRestarts(subject: Subject<Transactions>): Promise<void> {
  const cluster = subject.cluster({
    nodes: TWO_PHASE,
    invariants: [validity, agreement(advice)],
    network: { delayMs: 5 },
  });
  cluster.cutOneWay('p2', 'c1');
  const asked = begin(cluster);
  await untilPrepared(cluster, 'p1', 'p2', 'p3');
  isolate(cluster, 'c1');
  await answered(cluster, asked);
  cluster.crash('c1');
  await cluster.runFor(20);
  cluster.heal();
  cluster.restart('c1');
  await cluster.runFor(1);
  cluster.request('c1', asked.request);
  await settle(cluster);
}
