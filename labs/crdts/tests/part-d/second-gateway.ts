// A scene of D13: a phone has seen a greater value than the only gateway that it can reach.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { CHAIN, invariants } from '../handoff-rules.ts';
import { ask, replicas, type Replicas, settle, shownBy } from '../replicas.ts';
import { count, told } from '../specifications.ts';

async function countWith(cluster: Replicas, gateway: NodeId, by: number): Promise<void> {
  const away = cluster.nodes.filter((node) => node !== 'p1' && node !== gateway);
  cluster.heal();
  cluster.partition(['p1', gateway], ...away.map((node) => [node]));
  await ask(cluster, 'p1', count(by));
  const judge = () => {
    const at = shownBy(cluster, gateway);
    if (Number(at?.data?.value) >= by) return undefined;
    return {
      sentence: `${gateway} shows ${told(at?.data?.value)}, although p1 has counted ${by} and can reach only ${gateway}`,
      at,
      advice:
        'A phone tries every gateway, and goes through all steps of the merge for each reply. A small value does not make a state old: while the hubs are away, a gateway may know less than the phone.',
    };
  };
  await settle(cluster, judge, 5 * SETTLE_MS);
}

export async function expectSecondGatewayToServe(subject: Subject<Crdts>): Promise<void> {
  const cluster = replicas(subject, { ...CHAIN, gateway: 2 }, invariants);
  await countWith(cluster, 'g1', 10);
  await countWith(cluster, 'g2', 1);
}
