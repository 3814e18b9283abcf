// A scene of D3: a node crashes while the count moves from the gateway to the hub. No further count makes it save its state.

import type { Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { changesOfDisks } from '../disk-changes.ts';
import { CHAIN, invariants } from '../handoff-rules.ts';
import { ask, reboot, replicas, type Replicas, settle } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { count } from '../specifications.ts';

/** A run without faults finds the moments in which the hub opens its slot and fills it. Each further run has a crash after one. */
export async function expectLastHandoffToSurvive(subject: Subject<Crdts>): Promise<void> {
  const begin = async (): Promise<Replicas> => {
    const cluster = replicas(subject, CHAIN, invariants);
    await ask(cluster, 'p1', count(1));
    return cluster;
  };
  const calm = await begin();
  await settle(calm, wrongCount);
  const changes = changesOfDisks(calm);
  const steps = calm.delivered(({ node, event }) => node === 'h1' && changes.has(event));
  for (const { atMs } of steps.slice(-2)) {
    for (const node of ['g1', 'h1']) {
      const cluster = await begin();
      await cluster.runFor(atMs + 1 - cluster.nowMs);
      await reboot(cluster, node);
      // The sum may be right at first, and grow only when the count is handed off again.
      await cluster.runFor(SETTLE_MS / 2);
      await settle(cluster, wrongCount);
    }
  }
}
