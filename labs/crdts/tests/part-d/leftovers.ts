// Part D: a node that has cached a token must learn of its arrival.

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
const APART_MS = 1000;

const AT_A_GATEWAY =
  'First make D6 pass. The gateways were apart during the handoffs. A gateway drops a cached token only when it gets a later state of the destination. So gateways exchange their states even when they hold no count and no token.';

/** Each phone counts and retires, while each gateway reaches only one hub. The gateways meet after the handoffs. */
async function afterRetirements(subject: Subject<Crdts>, phone: number): Promise<Replicas> {
  const cluster = replicas(subject, { hub: 2, gateway: 2, phone }, invariants);
  const phones = cluster.nodesOf('phone');
  cut(cluster, ['g1', 'h2'], ['g2', 'h1']);
  const links: [string, string][] = [
    ['g1', 'g2'],
    ['g2', 'g1'],
  ];
  cluster.inject({ kind: 'cut', atMs: 0, links, forMs: APART_MS });
  for (const node of phones) await ask(cluster, node, count(1));
  await cluster.runFor(APART_MS);
  await settle(cluster, wrongCount, 5 * SETTLE_MS);
  const retirements = phones.map((node) => cluster.request(node, { kind: 'retire' }));
  await expectRetired(cluster, retirements);
  for (const node of phones) cluster.crash(node);
  await cluster.runFor(SETTLE_MS);
  return cluster;
}

export const leftoversAtHubs = labTest<Crdts>({
  id: 'D14',
  title:
    'a hub that reaches only one gateway keeps nothing about retired phones, nor do gateways that were apart',
  reading: HANDOFF,
  guide:
    'First make D6 pass. Cache a token only if the sender is its source. A hub that caches the token of a phone may never hear from its destination, and then keeps it for ever.',
  run: async (subject) => {
    const few = await afterRetirements(subject, FEW);
    const many = await afterRetirements(subject, MANY);
    const gateways = many.nodesOf('gateway');
    for (const node of [...many.nodesOf('hub'), ...gateways]) {
      const growth = storedBy(many, node) - storedBy(few, node);
      many.expect(
        growth <= MOST_GROWTH,
        `${node} keeps ${growth} characters more after ${MANY} phones have retired than after ${FEW}; ${MOST_GROWTH} are allowed`,
        undefined,
        gateways.includes(node) ? AT_A_GATEWAY : undefined,
      );
    }
  },
});
