// A scene of B5: a retry for a new text must not carry the texts that were confirmed long before.

import type { Cluster } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { undelivered } from '../fifo.ts';

/** Longer than two of the longest first pauses. */
const REST_MS = 1000;

export async function expectConfirmedTextsForgotten(cluster: Cluster<FifoLinks>): Promise<void> {
  const transmit = (text: string) => cluster.request('p1', { kind: 'transmit', to: 'p2', text });
  const old = Array.from({ length: 12 }, (_, index) => `old text ${index + 1}.`);
  for (const text of old) {
    transmit(text);
    await cluster.runFor(2 * ROUND_TRIP_MS);
  }
  await cluster.runFor(REST_MS);
  if (undelivered(cluster) > 0) return;
  const since = cluster.eventCount;
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: [['p1', 'p2']], forMs: ROUND_TRIP_MS });
  await cluster.runFor(1);
  transmit('new text');
  await cluster.runFor(REST_MS);
  const later = cluster.sent(({ node, event }) => node === 'p1' && event > since);
  const carrierOf = (text: string) =>
    later.find(({ message }) => JSON.stringify(message).includes(text));
  const again = old.filter((text) => carrierOf(text) !== undefined);
  const [first = ''] = again;
  cluster.expect(
    again.length === 0,
    `p2 had delivered ${old.length} texts a second ago, and no message had been lost. When one new text was lost, p1 sent ${again.length} of the old ones again, such as '${first}'`,
    carrierOf(first),
    'Forget each text when it is confirmed: otherwise every retry repeats all texts of the link. filter() makes a new list, so store that list.',
  );
}
