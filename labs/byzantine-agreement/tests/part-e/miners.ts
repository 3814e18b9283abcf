// The clusters of part E, and the race between an attacker and the honest miners.

import type { Cluster, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mining } from '../../contract.ts';
import { ANNOUNCE_MS, type Block, digestOf, type Payment } from '../../given.ts';
import { unansweredQuestion } from '../causes/unanswered-question.ts';
import { followsMostWork, settle } from './chain-rules.ts';
import type { Lottery } from './lottery.ts';
import { numbered } from '../traitors.ts';

/** The handout's bound for a chain to reach all miners. */
const SPREAD_MS = 10_000;

export const TO_SHOP: Payment = { coin: 'gold', to: 'shop' };
export const TO_SELF: Payment = { coin: 'gold', to: 'self' };

export function miners(
  subject: Subject<Mining>,
  count: number,
  puppets: readonly NodeId[] = [],
): Cluster<Mining> {
  return subject.cluster({
    nodes: numbered('m', count, 'miner', puppets),
    network: { delayMs: 1 },
    invariants: [followsMostWork],
  });
}

export async function mine(
  cluster: Cluster<Mining>,
  miner: NodeId,
  payment: Payment | null = null,
  work = 1,
): Promise<void> {
  cluster.request(miner, { kind: 'mine', work, payment });
  await cluster.runFor(3);
}

/** Heals the network, and waits until all miners have chains of equal work. The rule has checked the tips that they output. */
export async function converge(cluster: Cluster<Mining>): Promise<void> {
  await cluster.runFor(1);
  cluster.heal();
  await cluster.runFor(1);
  const blocks = new Map<string, Block>();
  let read = 0;
  const workAt = (hash = ''): number => {
    const block = blocks.get(hash);
    return block === undefined ? 0 : block.work + workAt(block.parent);
  };
  for (let waitedMs = 0; ; waitedMs += ANNOUNCE_MS) {
    for (const act of cluster.acts.slice(read)) {
      // By chance, a block that a liar has changed may have a proof of work, too.
      const body =
        act.kind === 'responded'
          ? act.response
          : act.kind === 'delivered'
            ? act.message
            : undefined;
      if (body?.kind === 'mined' || body?.kind === 'block')
        blocks.set(digestOf(body.block), body.block);
    }
    read = cluster.acts.length;
    const tips = cluster.outputs('adopts');
    const [behind, ...others] = cluster
      .nodesOf('miner')
      .map((miner) => ({
        miner,
        work: workAt(tips.findLast(({ node }) => node === miner)?.data.hash),
      }))
      .toSorted((one, other) => one.work - other.work);
    const ahead = others.at(-1);
    if (behind === undefined || ahead === undefined || behind.work === ahead.work) return;
    const apart = `${behind.miner} has a chain with work ${behind.work} and ${ahead.miner} one with ${ahead.work}, ${SPREAD_MS} ms after the network healed`;
    const question = waitedMs < SPREAD_MS ? undefined : unansweredQuestion(cluster, behind.miner);
    cluster.expect(
      question === undefined,
      `${apart}. ${behind.miner} has asked ${question?.node} for a block that ${question?.node} has, and has not got it`,
      question,
      'Answer get-block with the block of that hash, whoever has mined it, and send the answer to `from`.',
    );
    cluster.expect(
      waitedMs < SPREAD_MS,
      apart,
      cluster.acts.findLast(
        (act) => act.node === behind.miner && (act.kind === 'delivered' || act.kind === 'dropped'),
      ),
      'Broadcast your tip every ANNOUNCE_MS. Whenever a block comes whose chain has a gap, ask its sender for the missing block, even if you have asked before. The gap may lie behind blocks that you have: follow `parent` back to it.',
    );
    await cluster.runFor(ANNOUNCE_MS);
  }
}

/** Asks a miner for the payee of the coin. The rule checks the answer. */
export async function payeeAt(cluster: Cluster<Mining>, miner: NodeId): Promise<string | null> {
  const asked = cluster.request(miner, { kind: 'find-payment', coin: TO_SHOP.coin });
  await settle(cluster);
  return asked.response?.kind === 'receipt' ? asked.response.to : null;
}

/**
 * One double spend. m1 stands for the honest miners. The attacker m2 mines in secret. It has made
 * its first block in advance, so drawing level in the race puts it ahead.
 *
 * @returns whether m1 ends with the attacker's payment
 */
export async function race(
  subject: Subject<Mining>,
  { finders, drawsLevel }: Lottery,
): Promise<boolean> {
  const cluster = miners(subject, 2);
  cluster.partition(['m1'], ['m2']);
  await mine(cluster, 'm2', TO_SELF);
  for (const [at, finder] of finders.entries())
    await mine(cluster, finder, at === finders.indexOf('m1') ? TO_SHOP : null);
  // An attacker that has given up never shows its chain.
  if (drawsLevel) await converge(cluster);
  const payee = await payeeAt(cluster, 'm1');
  const due = drawsLevel ? TO_SELF : TO_SHOP;
  cluster.expect(
    payee === due.to,
    `m1 says that the coin went to ${payee}, but the winning chain pays ${due.to}`,
    cluster.responses().at(-1),
  );
  return payee === TO_SELF.to;
}
