// Part C: the size of the messages in a long run, and their number after it.

import { labTest, type Subject } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, names, nodes } from '../broadcasts.ts';
import { whyLong, whyTalking } from '../causes/costly-messages.ts';

const GROUP = 9;
const TEXTS = 240;
const TEXT_EVERY_MS = 500;
/** How much longer messages may become: numbers get a digit or two more, and a digest may have one more gap. */
const MOST_GROWTH = 1.5;
const QUIET_MS = 60_000;
/** In a square of nine, a node has four neighbours. It may send each of them a digest in each second. */
const MOST_IDLE = 4;

/** The thrifty class comes second, so its mistake is in what it adds. */
const CLASSES = [
  { role: 'broadcaster', name: 'Broadcaster', hint: '' },
  { role: 'thrifty', name: 'ThriftyBroadcaster', hint: 'Broadcaster passes this check. ' },
] as const;

export const nothingGrows = labTest<TreeBroadcast>({
  id: 'C7',
  title: 'messages do not grow with the number of texts, and without news there is little talk',
  reading: { work: 'leitao-2007', section: 'Fault Tolerance and Tree Repair' },
  guide:
    'A message that lists all texts so far grows with each. A digest has a few numbers for each source, and a node that ' +
    'gets the digest of another sends only the missing texts.',
  run: async (subject, { seed }) => {
    for (const one of CLASSES) await broadcastAndRest(subject, seed, one);
  },
});

async function broadcastAndRest(
  subject: Subject<TreeBroadcast>,
  seed: number,
  { role, name, hint }: (typeof CLASSES)[number],
): Promise<void> {
  const cluster = nodes(subject, GROUP, {
    role,
    seed,
    network: { delayMs: 100, lossProbability: 0.03 },
  });
  const all = names(GROUP);
  for (let index = 0; index < TEXTS; index++) {
    const text = `text ${index + 1000}`;
    broadcast(cluster, all[(index * 2) % GROUP] ?? 'b1', text, { atMs: index * TEXT_EVERY_MS });
  }
  const quarterMs = (TEXTS * TEXT_EVERY_MS) / 4;
  await cluster.runFor(4 * quarterMs);
  const bytesIn = (quarter: number): number => {
    const sizes = cluster
      .sent(({ atMs }) => Math.floor(atMs / quarterMs) === quarter)
      .map(({ message }) => JSON.stringify(message).length);
    return sizes.reduce((sum, size) => sum + size, 0) / sizes.length;
  };
  const [early, late] = [bytesIn(0), bytesIn(3)];
  const [longest] = cluster
    .sent(({ atMs }) => atMs >= 3 * quarterMs)
    .map((act) => ({ act, bytes: JSON.stringify(act.message).length }))
    .toSorted((one, other) => other.bytes - one.bytes);
  const { act } = cluster.need(longest, `in the last ${quarterMs} ms no ${name} sent a message`);
  const long = whyLong(cluster, act);
  cluster.expect(
    late <= MOST_GROWTH * early,
    `with ${TEXTS / 4} texts a message of ${name} had ${Math.round(early)} bytes on average, with ${TEXTS} texts ${Math.round(late)}: it must not grow with what was sent before. ${long.sentence}`,
    act,
    hint + long.advice,
  );
  // First let the nodes repair the latest losses.
  await cluster.runFor(QUIET_MS);
  const fromMs = cluster.nowMs;
  await cluster.runFor(QUIET_MS);
  const talk = cluster.sent(({ atMs }) => atMs > fromMs);
  const talking = whyTalking(cluster, talk);
  const each = talk.length / GROUP / (QUIET_MS / 1000);
  cluster.expect(
    each <= MOST_IDLE,
    `for a minute nothing was broadcast, and each ${name} sent ${each.toFixed(1)} messages a second: without news the limit is ${MOST_IDLE}, one a second to each neighbour. ${talking.sentence}`,
    cluster.sent().at(-1),
    hint + talking.advice,
  );
}
