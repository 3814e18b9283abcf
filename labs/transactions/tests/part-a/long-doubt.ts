// Part A. A scene of A17: a participant is in doubt for minutes, and must guess neither outcome.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import { begin, settle, twoPhaseRules, untilPrepared } from '../commit-rules.ts';
import { longWait } from '../long-wait.ts';
import { isolate } from '../run.ts';

const advice =
  'First make A4 pass. p2 was cut off in doubt for two minutes. After its yes, a participant never decides alone: it neither commits nor aborts on a timer, however long it has waited.';

export async function staysInDoubt(subject: Subject<Transactions>): Promise<void> {
  for (const without of [undefined, 'p3']) {
    const cluster = subject.cluster({
      nodes: TWO_PHASE,
      invariants: twoPhaseRules.map((rule) => ({ ...rule, advice })),
      network: { delayMs: 5 },
    });
    begin(cluster, 't1', without);
    await untilPrepared(cluster, 'p2');
    for (const from of ['c1', 'p1', 'p3']) cluster.cutOneWay(from, 'p2');
    await cluster.runFor(100);
    isolate(cluster, 'p2');
    await longWait(cluster);
    cluster.heal();
    await settle(cluster);
  }
}
