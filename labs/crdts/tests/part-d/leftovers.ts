// Part D: a token must not get to a node that can never learn of its arrival.

import { labTest, type Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { expectRetired, invariants } from '../handoff-rules.ts';
import { HANDOFF } from '../readings.ts';
import { ask, cut, replicas, type Replicas, settle } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { storedBy } from '../sizes.ts';
import { count } from '../specifications.ts';

const [FEW, MANY] = [2, 6];
const MOST_GROWTH = 100;

/** Each phone counts and retires, while each gateway reaches only one hub. */
async function afterRetirements(subject: Subject<Crdts>, phone: number): Promise<Replicas> {
  const cluster = replicas(subject, { hub: 2, gateway: 2, phone }, invariants);
  const phones = cluster.nodesOf('phone');
  cut(cluster, ['g1', 'h2'], ['g2', 'h1']);
  for (const node of phones) await ask(cluster, node, count(1));
  await settle(cluster, wrongCount, 5 * SETTLE_MS);
  const retirements = phones.map((node) => cluster.request(node, { kind: 'retire' }));
  await expectRetired(cluster, retirements);
  for (const node of phones) cluster.crash(node);
  await cluster.runFor(SETTLE_MS);
  return cluster;
}

export const leftoversAtHubs = labTest<Crdts>({
  id: 'D14',
  title: 'a hub that reaches only one gateway keeps nothing about retired phones',
  reading: HANDOFF,
  guide:
    'First make D6 pass. Cache a token only if the sender is its source. A hub that caches the token of a phone may never hear from its destination, and then keeps it for ever.',
  run: async (subject) => {
    const few = await afterRetirements(subject, FEW);
    const many = await afterRetirements(subject, MANY);
    for (const hub of many.nodesOf('hub')) {
      const growth = storedBy(many, hub) - storedBy(few, hub);
      many.expect(
        growth <= MOST_GROWTH,
        `${hub} keeps ${growth} characters more after ${MANY} phones have retired than after ${FEW}; ${MOST_GROWTH} are allowed`,
      );
    }
  },
});
