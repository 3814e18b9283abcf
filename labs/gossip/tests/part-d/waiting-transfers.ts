// Part D: a node has several transfers that wait, or hears of an epoch far ahead.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { CYCLE_MS } from '../../given.ts';
import { aggregators, allIsHome, transfers } from '../aggregators.ts';
import { cycles } from '../sites.ts';

const eachTransferIsSentAgain = labTest<Aggregation>({
  id: 'D9',
  title: 'a transfer that waits for an unreachable node does not hold up another one',
  reading: { work: 'kempe-2003', section: 'Push-Sum: mass conservation' },
  guide: 'In each round, send again every transfer that has no receipt, not only one of them.',
  run: async (subject, { seed }) => {
    for (const [back, away] of [
      ['n2', 'n3'],
      ['n3', 'n2'],
    ] as const) {
      const cluster = aggregators(subject, 3, { seed });
      cluster.partition(['n1'], ['n2', 'n3']);
      const firstTo = (to: string) =>
        transfers(cluster).find((act) => act.node === 'n1' && act.to === to);
      await cluster.runUntil(() => firstTo(back) !== undefined && firstTo(away) !== undefined, {
        withinMs: cycles(40),
        what: 'n1, which is cut off, has made a transfer to each of the two others',
      });
      await cluster.runFor(CYCLE_MS / 2);
      cluster.heal();
      cluster.partition(['n1', back], [away]);
      await cluster.runFor(cycles(3));
      const came = cluster.delivered(
        ({ node, from, message }) => node === back && from === 'n1' && message.kind === 'transfer',
      );
      cluster.expect(
        came.length > 0,
        `n1 has no receipt for its transfer to ${back}, and has not sent it again in three rounds`,
        transfers(cluster).findLast(({ node }) => node === 'n1'),
      );
    }
    await waitForMany(subject, seed);
  },
});

/** A node may draw from all peers, and skip a round if that one owes a receipt. It then misses a peer once in a billion runs. */
const ROUNDS_FOR_ALL = 200;

async function waitForMany(subject: Subject<Aggregation>, seed: number): Promise<void> {
  const cluster = aggregators(subject, 10, { seed });
  const others = cluster.nodes.filter((node) => node !== 'n1');
  cluster.partition(['n1'], others);
  const sent = () => transfers(cluster).filter(({ node }) => node === 'n1');
  const partners = (): number => new Set(sent().map(({ to }) => to)).size;
  while (partners() < others.length && cluster.nowMs < cycles(ROUNDS_FOR_ALL))
    await cluster.runFor(cycles(10));
  cluster.expect(
    partners() >= others.length,
    `n1 is cut off, and in ${ROUNDS_FOR_ALL} rounds it has made transfers to only ${partners()} of the ${others.length} others`,
    sent().at(-1),
    'Go on with all nodes that owe no receipt, however many transfers wait. Otherwise a few unreachable nodes keep your mass from all others.',
  );
}

const epochsAreSkipped = labTest<Aggregation>({
  id: 'D10',
  title: 'a node that has missed epochs joins the latest one',
  reading: { work: 'jelasity-2005', section: 'Epochs' },
  guide: 'Join the epoch that the message names, however far ahead it is.',
  run: async (subject) => {
    const cluster = aggregators(subject, 2, {
      // n2 begins two epochs between two rounds, so n1 never hears of the first of them.
      faults: [
        { kind: 'crash', atMs: 1.2 * CYCLE_MS, node: 'n2', forMs: 100 },
        { kind: 'crash', atMs: 1.5 * CYCLE_MS, node: 'n2', forMs: 100 },
      ],
    });
    await cluster.runFor(3.5 * CYCLE_MS);
    await cluster.runUntil(() => allIsHome(cluster), {
      withinMs: cycles(10),
      what: 'n2 has restarted twice, and both nodes hold all mass of one epoch',
    });
  },
});

export const waitingTransfers: readonly LabTest[] = [eachTransferIsSentAgain, epochsAreSkipped];
