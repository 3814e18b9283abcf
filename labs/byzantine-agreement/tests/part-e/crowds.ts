// More miners and more waiting blocks than the other tests have. m1 is the miner under test.

import { type LabTest, labTest } from '@netsplit/harness';
import type { Mining } from '../../contract.ts';
import { ANNOUNCE_MS, type Block, digestOf, GENESIS, solve } from '../../given.ts';
import { NETWORK } from '../readings.ts';
import { numbered } from '../traitors.ts';
import { mine, miners, TO_SELF, TO_SHOP } from './miners.ts';

const manyMiners = labTest<Mining>({
  id: 'E14',
  title: 'a miner announces its tip to each of nine others',
  reading: NETWORK,
  guide:
    'Broadcast your tip every ANNOUNCE_MS. If all miners choose the same few peers, the others hear nothing.',
  run: async (subject) => {
    const others = Array.from({ length: 9 }, (_, at) => `m${at + 2}`);
    const cluster = miners(subject, others.length + 1, others);
    await mine(cluster, 'm1');
    const minedAtMs = cluster.nowMs;
    await cluster.runFor(10_000);
    const sent = cluster.sent(({ atMs, message }) => atMs > minedAtMs && message.kind === 'block');
    const missed = others.filter((other) => !sent.some(({ to }) => to === other));
    cluster.expect(
      missed.length === 0,
      `m1 has not announced its tip to ${missed.join(', ')} for 10 s`,
      sent.at(0),
    );
  },
});

/** More than the usual limits of a table: 100 and 128. */
const WAITING = 130;

const manyOrphans = labTest<Mining>({
  id: 'E15',
  title: `a miner keeps ${WAITING} blocks that wait for their parents`,
  reading: NETWORK,
  guide:
    'First make E10 pass. Set no limit on the blocks that wait for their parent: a missed chain comes backwards, however long it is.',
  run: async (subject) => {
    const cluster = subject.cluster({
      nodes: numbered('m', 2, 'miner', ['m2']),
      network: { delayMs: 1 },
    });
    const chain: Block[] = [];
    let tip = GENESIS;
    while (chain.length <= WAITING) {
      const payment = tip === GENESIS ? TO_SHOP : null;
      const block = solve({ parent: tip, miner: 'm2', work: 1, payment });
      chain.push(block);
      tip = digestOf(block);
    }
    for (const block of chain.toReversed()) {
      cluster.request('m2', { kind: 'send', to: ['m1'], message: { kind: 'block', block } });
      await cluster.runFor(2);
    }
    await cluster.runFor(ANNOUNCE_MS);
    const own = cluster.outputs('adopts').at(-1)?.data?.hash;
    const length = chain.findIndex((block) => digestOf(block) === own) + 1;
    cluster.expect(
      own === tip,
      `m1 got a chain of ${chain.length} blocks, the newest first. It follows only ${length} of them, although block ${length + 1} has come too`,
      cluster.delivered(({ from }) => from === 'm2').at(-length - 1),
    );

    const block = solve({ parent: tip, miner: 'm2', work: 1, payment: TO_SELF });
    cluster.request('m2', { kind: 'send', to: ['m1'], message: { kind: 'block', block } });
    await cluster.runFor(2);
    const adopted = cluster.outputs('adopts').find(({ data }) => data?.hash === digestOf(block));
    cluster.expect(
      adopted === undefined,
      `m1 adopted block ${chain.length + 1} of a chain, although block 1 has spent its coin`,
      adopted,
      'Look for the coin in all ancestors, back to GENESIS. That includes those that had to wait for their parent.',
    );
  },
});

export const crowds: readonly LabTest[] = [manyMiners, manyOrphans];
