// Blocks outside the miner's own chain: they still wait for an ancestor, or the miner has left their branch.

import { type Cluster, explainedTest, labTest, type Subject } from '@netsplit/harness';
import type { Mining } from '../../contract.ts';
import { ANNOUNCE_MS, type Block, digestOf, GENESIS, type Payment, solve } from '../../given.ts';
import { guideForRules } from '../causes/guide-advice.ts';
import { NETWORK } from '../readings.ts';
import { mine, miners, payeeAt, TO_SELF, TO_SHOP } from './miners.ts';
import { tell } from './tell.ts';

function after(parent: Block | undefined, work: number, payment: Payment | null = null): Block {
  return solve({ parent: parent ? digestOf(parent) : GENESIS, miner: 'm2', work, payment });
}

const ROOT = after(undefined, 1);
const CHILD = after(ROOT, 3, TO_SHOP);

const show = (cluster: Cluster<Mining>, block: Block) => tell(cluster, { kind: 'block', block });

/** The rule judges the mined block, the receipts and the tip. */
async function waitsThroughNewTips(subject: Subject<Mining>): Promise<void> {
  const cluster = miners(subject, 2, ['m2']);
  await show(cluster, CHILD);
  await payeeAt(cluster, 'm1');
  await mine(cluster, 'm1', TO_SELF);
  await show(cluster, after(undefined, 2));
  await cluster.runFor(2 * ANNOUNCE_MS);
  await show(cluster, ROOT);
  await payeeAt(cluster, 'm1');
}

async function answersForOldChain(subject: Subject<Mining>): Promise<void> {
  const cluster = miners(subject, 2, ['m2']);
  await show(cluster, ROOT);
  await show(cluster, CHILD);
  await cluster.runFor(ANNOUNCE_MS);
  await show(cluster, after(undefined, 5));
  const askedAtMs = cluster.nowMs;
  const hash = digestOf(ROOT);
  await tell(cluster, { kind: 'get-block', hash });
  await cluster.runFor(2 * ANNOUNCE_MS);
  const answers = cluster.sent(({ to, atMs }) => to === 'm2' && atMs >= askedAtMs);
  cluster.expect(
    answers.some(({ message }) => message.kind === 'block' && digestOf(message.block) === hash),
    'm2 asked for a block of a chain that m1 has just left, and has not got it',
    cluster.delivered(({ node }) => node === 'm1').at(-1),
    'First make E9 pass. Look for the block among all that you have, not only in the chain of your tip.',
  );
}

const scenes = labTest<Mining>({
  id: 'E18',
  title: 'a new tip makes a miner forget neither a waiting block nor its old chain',
  reading: NETWORK,
  guide:
    'Keep every block with a proof when your tip changes. Only the chain of your tip has spent coins.',
  run: async (subject) => {
    await waitsThroughNewTips(subject);
    await answersForOldChain(subject);
  },
});

export const otherBlocks = explainedTest(scenes, guideForRules<Mining>());
