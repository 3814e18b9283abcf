// Scenes of D11: two handoffs differ only in the end of a name, or in the place where the name ends and the clocks begin.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS } from '../../given.ts';
import { invariants, runToMessage } from '../handoff-rules.ts';
import { ask, cut, type Replicas } from '../replicas.ts';
import { count } from '../specifications.ts';
import { expectExactSum } from './exact-sum.ts';

/** Ample time for a handoff that no fault disturbs. It ends between two rounds. */
const HANDOFF_MS = 1050;
const LATE_MS = 1500;

/** These phones take nine slots, so the next destination clock is greater by ten. */
const OTHERS = Array.from({ length: 9 }, (_, index) => `p${21 + index}`);

function clusterOf(
  subject: Subject<Crdts>,
  gateways: readonly NodeId[],
  phones: readonly NodeId[],
): Replicas {
  const nodes = Object.fromEntries([
    ['h1', 'hub'] as const,
    ...gateways.map((node) => [node, 'gateway'] as const),
    ...phones.map((node) => [node, 'phone'] as const),
  ]);
  return subject.cluster({ nodes, network: { delayMs: 5 }, invariants });
}

async function handOff(cluster: Replicas, ...phones: readonly NodeId[]): Promise<void> {
  for (const phone of phones) await ask(cluster, phone, count(1));
  await cluster.runFor(HANDOFF_MS);
}

/** If source clocks begin at 0, p10 with 1 and 1 reads like p1 with 0 and 11. If they begin at 1, p11 reads like p1. */
async function expectClocksApart(subject: Subject<Crdts>, stuck: 'p10' | 'p11'): Promise<void> {
  const cluster = clusterOf(subject, ['g1'], ['p1', stuck, ...OTHERS]);
  if (stuck === 'p10') await handOff(cluster, stuck);
  await ask(cluster, stuck, count(100));
  await runToMessage(cluster, stuck, 2);
  cut(cluster, [stuck, 'g1']);
  await handOff(cluster, ...OTHERS);
  await handOff(cluster, 'p1');
  cluster.heal();
  await expectExactSum(
    cluster,
    `${stuck} counted 100, and was cut off in its handoff. Then nine other phones counted, and at last p1`,
    `Compare the slots of ${stuck} and p1 at g1. Keep the source and the two clocks of a slot or token apart: without a separator, p1 with 0 and 11 reads like p10 with 1 and 1.`,
  );
}

/** A late reply of `near` has a destination clock that has passed that of the token for `far`. */
async function expectGatewaysApart(
  subject: Subject<Crdts>,
  near: NodeId,
  far: NodeId,
  advice: string,
): Promise<void> {
  const cluster = clusterOf(subject, [near, far], ['p1']);
  cut(cluster, ['p1', far]);
  await handOff(cluster, 'p1');
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: near, to: 'p1', delayMs: LATE_MS });
  await cluster.runFor(2 * GOSSIP_MS);
  cluster.heal();
  cluster.cutOneWay('p1', near);
  await ask(cluster, 'p1', count(10));
  await runToMessage(cluster, 'p1', 2);
  cluster.cutOneWay('p1', far);
  await cluster.runFor(LATE_MS);
  cluster.heal();
  await expectExactSum(
    cluster,
    `p1 handed 1 to ${near}. It began to hand 10 to ${far}, and got late replies of ${near} while its own messages were lost`,
    advice,
  );
}

export async function expectHandoffsApart(subject: Subject<Crdts>): Promise<void> {
  await expectClocksApart(subject, 'p10');
  await expectClocksApart(subject, 'p11');
  const advice =
    "Only a state of its destination ends a token. Compare the whole name of the destination: 'g10' begins with 'g1'.";
  await expectGatewaysApart(subject, 'g1', 'g10', advice);
  await expectGatewaysApart(subject, 'g10', 'g1', advice);
}
