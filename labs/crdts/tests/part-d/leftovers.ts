// Part D: a node that has cached a token must learn of its arrival.

import { labTest, type Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { expectRetired, invariants } from '../handoff-rules.ts';
import { HANDOFF } from '../readings.ts';
import { ask, cut, replicas, type Replicas, settle } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { jsonLength, storedBy } from '../sizes.ts';
import { count } from '../specifications.ts';

const [FEW, MANY] = [2, 6];
const MOST_GROWTH = 100;
const APART_MS = 1000;

const AT_A_GATEWAY =
  'First make D6 pass. The gateways were apart during the handoffs. A gateway drops a cached token only when it gets a later state of the destination. So gateways exchange their states even when they hold no count and no token.';

/** A saved field counts twice, so the disk is to blame only if it has grown far more. */
function adviceOn(node: string, growth: number, few: Replicas, many: Replicas): string | undefined {
  const inFields = jsonLength(many.inspect(node)) - jsonLength(few.inspect(node));
  if (growth > 3 * inFields)
    return `The growth is on the disk of ${node}, and not in its fields. Save the state after each merge that changes it, even if that merge only drops a token or a slot, and leave no old state on the disk.`;
  return many.nodesOf('gateway').includes(node) ? AT_A_GATEWAY : undefined;
}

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
    for (const node of [...many.nodesOf('hub'), ...many.nodesOf('gateway')]) {
      const growth = storedBy(many, node) - storedBy(few, node);
      many.expect(
        growth <= MOST_GROWTH,
        `${node} keeps ${growth} characters more after ${MANY} phones have retired than after ${FEW}; ${MOST_GROWTH} are allowed`,
        undefined,
        adviceOn(node, growth, few, many),
      );
    }
  },
});
