// Long chains, long waits and unusual names. m1 is the miner under test.

import { explained, type Cluster, type LabTest, labTest } from '@netsplit/harness';
import type { Mining } from '../../contract.ts';
import { ANNOUNCE_MS, type Block, digestOf, GENESIS, type Payment, solve } from '../../given.ts';
import { settle } from './chain-rules.ts';
import { mine, miners, payeeAt, TO_SELF, TO_SHOP } from './miners.ts';
import { tell } from './tell.ts';
import { DELAY_NOT_TIME } from '../late-start.ts';
import { NETWORK } from '../readings.ts';
import { guideForRules } from '../causes/guide-advice.ts';
import { blockInOwnName } from '../causes/own-name.ts';

const blockOn = (parent: string, payment: Payment | null = null, miner = 'm2'): Block =>
  solve({ parent, miner, work: 1, payment });

const OWN_BLOCKS = 34;
const RIVAL_BLOCKS = 70;

const longChains = labTest<Mining>({
  id: 'E10',
  title: 'a miner changes to a long chain that comes backwards, and knows its oldest payment',
  reading: NETWORK,
  guide:
    'Set no limit on the blocks that wait for their parent, on the depth of a fork, or on the search for a coin.',
  run: async (subject) => {
    const cluster = miners(subject, 2, ['m2']);
    for (let count = 0; count < OWN_BLOCKS; count++) await mine(cluster, 'm1', TO_SHOP);

    let tip = blockOn(GENESIS, TO_SELF);
    const rival = [tip];
    while (rival.length < RIVAL_BLOCKS) {
      tip = blockOn(digestOf(tip));
      rival.unshift(tip);
    }
    for (const block of rival) await tell(cluster, { kind: 'block', block });
    // The rule judges the tip, the receipt, and two more attempts to spend the coin.
    await payeeAt(cluster, 'm1');
    await tell(cluster, { kind: 'block', block: blockOn(digestOf(tip), TO_SHOP) });
    await mine(cluster, 'm1', TO_SHOP);
    await settle(cluster);
  },
});

const CUT_MS = 40_000;
const LAST_MS = 10_000;

const longCut = labTest<Mining>({
  id: 'E11',
  title: 'a miner never stops announcing its tip, or asking for a missing block',
  reading: NETWORK,
  guide:
    'A cut may last for any time, and lose every message. Announce your tip for ever, and ask for a missing block however often you have asked before.',
  run: async (subject) => {
    const cluster = miners(subject, 2, ['m2']);
    await mine(cluster, 'm1');
    const block = blockOn(digestOf(blockOn(GENESIS)));
    while (cluster.nowMs < CUT_MS) {
      await tell(cluster, { kind: 'block', block });
      await cluster.runFor(ANNOUNCE_MS);
    }
    for (const [kind, deed] of [
      ['block', 'announced its tip'],
      ['get-block', 'asked for the missing parent of the block that m2 keeps announcing'],
    ]) {
      const sent = cluster.sent(({ node, message }) => node === 'm1' && message.kind === kind);
      const last = sent.at(-1);
      const pauseMs = (last?.atMs ?? 0) - (sent.at(-2)?.atMs ?? 0);
      cluster.expect(
        last !== undefined && last.atMs >= CUT_MS - LAST_MS,
        `from ${CUT_MS - LAST_MS} to ${CUT_MS} ms, m1 has not ${deed}`,
        last,
        pauseMs > 10 * ANNOUNCE_MS
          ? `The pauses of m1 have grown: the last one took ${pauseMs} ms. Keep them at ANNOUNCE_MS. ${DELAY_NOT_TIME}`
          : undefined,
      );
    }
    for (const grows of [false, true])
      await announcesWhileBusy(miners(subject, 3, ['m2', 'm3']), grows);
  },
});

/** m2 keeps m1 busy, with one block or with a chain that grows. m3 waits for the tip. */
async function announcesWhileBusy(cluster: Cluster<Mining>, grows: boolean): Promise<void> {
  let block = blockOn(GENESIS);
  while (cluster.nowMs < LAST_MS + ANNOUNCE_MS) {
    await tell(cluster, { kind: 'block', block });
    await tell(cluster, { kind: 'get-block', hash: digestOf(block) });
    await payeeAt(cluster, 'm1');
    await cluster.runFor(ANNOUNCE_MS / 2);
    // A miner may pass a new block on at once. That message may be lost, so it does not count.
    const later = cluster.sent(({ to, atMs }) => to === 'm3' && atMs > ANNOUNCE_MS);
    if (later.some(({ message }) => message.kind === 'block')) return;
    if (grows) block = blockOn(digestOf(block));
  }
  cluster.expect(
    false,
    `m1 has not announced its tip to m3 for ${LAST_MS} ms, while messages of m2 and requests kept coming`,
    cluster.delivered(({ node }) => node === 'm1').at(-1),
    'Broadcast your tip every ANNOUNCE_MS, also while other miners announce the same block or new ones. Set that timer only in onStart and in onTimer: setTimer moves a timer that is already set.',
  );
}

const tipOf = (cluster: Cluster<Mining>): string =>
  cluster.outputs('adopts').at(-1)?.data?.hash ?? GENESIS;

/** Two blocks with the same parent, miner and nonce. The second has more work. */
function twins(): readonly Block[] {
  const light = new Map<number, Block>();
  for (let count = 0; ; count++) {
    const block = blockOn(GENESIS, { coin: `tin${count}`, to: 'shop' });
    light.set(block.nonce, block);
    const heavy = solve({ parent: GENESIS, miner: 'm2', work: 2, payment: block.payment });
    const twin = light.get(heavy.nonce);
    if (twin !== undefined) return [twin, heavy];
  }
}

/** The rule judges each block and each receipt. */
async function similarNames(cluster: Cluster<Mining>): Promise<void> {
  for (const block of twins()) await tell(cluster, { kind: 'block', block });
  for (const ending of ['12', '1', '123']) {
    cluster.request('m1', { kind: 'find-payment', coin: `gold${ending}` });
    await cluster.runFor(1);
    await mine(cluster, 'm1', { coin: `gold${ending}`, to: 'shop' });
    const block = blockOn(tipOf(cluster), { coin: `silver${ending}`, to: 'shop' });
    await tell(cluster, { kind: 'block', block });
  }
  await settle(cluster);
}

const unusualNames = labTest<Mining>({
  id: 'E12',
  title: 'any text may name a coin, a payee, a miner or a missing block',
  reading: NETWORK,
  guide:
    'The empty text is falsy, and every plain object has the key "constructor". Keep blocks and coins in a Map or a Set, and compare with null. Compare whole names of coins, and tell a block by its hash alone.',
  run: async (subject) => {
    const cluster = miners(subject, 2, ['m2']);
    // A traitor may put any name into a block, which is valid all the same.
    await tell(cluster, { kind: 'block', block: blockOn(GENESIS, null, 'm1') });
    for (const name of ['', 'constructor']) {
      // The rule judges each block and each receipt. The second payment spends the coin again.
      for (const to of [name, 'shop']) {
        cluster.request('m1', { kind: 'find-payment', coin: name });
        await cluster.runFor(1);
        await mine(cluster, 'm1', { coin: name, to });
      }
      const again = blockOn(tipOf(cluster), { coin: name, to: 'self' });
      await tell(cluster, { kind: 'block', block: again });
      await tell(cluster, { kind: 'get-block', hash: name });
      await tell(cluster, { kind: 'block', block: blockOn(name) });
    }
    await settle(cluster);
    await similarNames(miners(subject, 2, ['m2']));
  },
});

export const partELimits: readonly LabTest[] = [
  longChains,
  longCut,
  ...explained([unusualNames], blockInOwnName, guideForRules()),
];
