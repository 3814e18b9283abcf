// A scene of D9: one merge discards a slot and creates another. The state keeps its counts and its size.

import type { Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SAVE_FIRST } from '../causes/excess-count.ts';
import { CHAIN, invariants, runToMessage } from '../handoff-rules.ts';
import { ask, cut, reboot, replicas } from '../replicas.ts';
import { count } from '../specifications.ts';
import { expectExactSum } from './exact-sum.ts';

export async function expectReplacedSlotToBeSaved(subject: Subject<Crdts>): Promise<void> {
  const cluster = replicas(subject, { ...CHAIN, gateway: 2 }, invariants);
  // g2 opens a slot of which p1 never hears.
  cut(cluster, ['p1', 'g1']);
  cluster.cutOneWay('g2', 'p1');
  await ask(cluster, 'p1', count(1));
  await cluster.runFor(450);
  cluster.heal();
  cut(cluster, ['p1', 'g2']);
  await cluster.runFor(1500);
  cluster.heal();
  cut(cluster, ['p1', 'g1']);
  await ask(cluster, 'p1', count(10));
  await runToMessage(cluster, 'p1', 2);
  await reboot(cluster, 'g2');
  cluster.heal();
  await expectExactSum(
    cluster,
    'p1 announced 1 to g2, and handed it to g1. Then it announced 10 to g2, which replied and restarted',
    `Compare the slot of g2 before its crash and after its restart. One merge can discard a slot and create another, so equal counts and sizes do not prove an equal state. ${SAVE_FIRST}`,
  );
}
