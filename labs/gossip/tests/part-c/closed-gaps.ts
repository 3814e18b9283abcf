// Part C: texts overtake each other, and the gaps between their numbers close again.

import { labTest, type Subject } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, delivered, nodes } from '../broadcasts.ts';

const GROUP = 3;
const TEXTS = 120;
/** The same time as in C6. */
const CAUGHT_UP_MS = 60_000;
const QUIET_MS = 20_000;
/** Two runs may end with different trees, counters and names. */
const MOST_GROWTH = 2;
const SPARE_BYTES = 30;

export const closedGaps = labTest<TreeBroadcast>({
  id: 'C19',
  title: 'messages do not grow with the number of texts that overtook each other',
  reading: { work: 'leitao-2007', section: 'Fault Tolerance and Tree Repair' },
  guide: 'First make C4 and C7 pass. Texts may arrive in any order.',
  run: async (subject, { seed }) => {
    const inOrder = await largestIdleMessage(subject, seed, 100);
    const { cluster, act, bytes } = await largestIdleMessage(subject, seed, {
      kind: 'uniform',
      minMs: 1,
      maxMs: 100,
    });
    cluster.expect(
      inOrder.act === undefined || bytes <= MOST_GROWTH * inOrder.bytes + SPARE_BYTES,
      `${TEXTS} texts of b1 overtook each other, and all nodes have delivered them all. Long after that, ${act?.node} sent a message of ${bytes} bytes. If the texts arrive in order, the largest such message has ${inOrder.bytes} bytes`,
      act,
      `A gap that has closed must leave no trace in a digest: the numbers 1 to ${TEXTS} are one range. keep(texts, text) joins a new number to the range before it, to the range after it, or to both. In the last case it removes the second range.`,
    );
  },
});

/** Lets b1 broadcast its texts, and finds the largest message of a quiet time after all have them. */
async function largestIdleMessage(
  subject: Subject<TreeBroadcast>,
  seed: number,
  delayMs: number | { kind: 'uniform'; minMs: number; maxMs: number },
) {
  const cluster = nodes(subject, GROUP, { seed, network: { delayMs } });
  // All texts leave at once: copies would soon prune the links, and the answer to a graft is in order.
  for (let index = 0; index < TEXTS; index++) broadcast(cluster, 'b1', `text ${index + 1000}`);
  await cluster.runUntil(() => delivered(cluster) >= GROUP * TEXTS, {
    withinMs: CAUGHT_UP_MS,
    what: `all nodes have delivered the ${TEXTS} texts of b1`,
  });
  // The same time for the last repairs as in C7.
  await cluster.runFor(CAUGHT_UP_MS);
  const fromMs = cluster.nowMs;
  await cluster.runFor(QUIET_MS);
  const [largest] = cluster
    .sent(({ atMs }) => atMs > fromMs)
    .map((act) => ({ act, bytes: JSON.stringify(act.message).length }))
    .toSorted((one, other) => other.bytes - one.bytes);
  return { cluster, act: largest?.act, bytes: largest?.bytes ?? 0 };
}
