// Part A. A scene of A18. A participant crashes while it votes yes, and hears nothing until the voting has ended.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import { begin, settle, twoPhaseRules, untilPrepared } from '../commit-rules.ts';
import { crashPoints, isolate, spread } from '../run.ts';

const spec = { nodes: TWO_PHASE, invariants: twoPhaseRules, network: { delayMs: 5 } };

/** Without the cut, a repeated request for its vote would make a participant that has lost its yes abort in time. */
export async function keepsAnOutputYes(subject: Subject<Transactions>): Promise<void> {
  const calm = subject.cluster(spec);
  begin(calm);
  await untilPrepared(calm, 'p2');
  const votedAtMs = calm.outputs('prepared').find(({ node }) => node === 'p2')?.atMs;
  const crashes = crashPoints(calm, ['p2']).filter(({ atMs }) => atMs === votedAtMs);
  for (const crash of spread(crashes, 8)) {
    const cluster = subject.cluster({ ...spec, faults: [{ ...crash, forMs: 1 }] });
    begin(cluster);
    await cluster.runFor(crash.atMs + 0.5);
    isolate(cluster, 'p2');
    await cluster.runFor(3 * PATIENCE_MS);
    cluster.heal();
    await settle(cluster);
  }
}
