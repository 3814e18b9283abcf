// Scenes of B5: a retry must not carry the texts that are confirmed.

import type { Cluster } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { undelivered } from '../fifo.ts';
import { attemptsFor } from './attempts.ts';

/** Longer than two of the longest first pauses. */
const REST_MS = 1000;

/** A retry for a new text must not carry the texts that were confirmed long before. */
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
  const carrierOf = (text: string) =>
    attemptsFor(cluster, 'p1', 'p2', text).find(({ event }) => event > since);
  const again = old.filter((text) => carrierOf(text) !== undefined);
  const [first = ''] = again;
  cluster.expect(
    again.length === 0,
    `p2 had delivered ${old.length} texts a second ago, and no message had been lost. When one new text was lost, p1 sent ${again.length} of the old ones again, such as '${first}'`,
    carrierOf(first),
    'Forget each text when it is confirmed: otherwise every retry repeats all texts of the link. filter() makes a new list, so store that list.',
  );
}

/** Only the reply to the first of two texts is lost. A sender may have to repeat that text, but not the second. */
export async function expectNoRetryAfterALostReply(cluster: Cluster<FifoLinks>): Promise<void> {
  cluster.inject({ kind: 'rule', atMs: 0, from: 'p2', to: 'p1', nth: 1, verdict: 'drop' });
  for (const text of ['first text', 'second text']) {
    cluster.request('p1', { kind: 'transmit', to: 'p2', text });
    await cluster.runFor(1);
  }
  await cluster.runFor(REST_MS);
  const delivery = cluster.outputs('delivered')[1];
  // Only a reply from the event of the delivery counts: a message from the receiver's timer may be about another text.
  const reply = cluster.delivered(({ sentBy }) => sentBy === delivery?.event).at(-1);
  if (reply === undefined) return;
  const retry = attemptsFor(cluster, 'p1', 'p2', 'second text').find(
    ({ event }) => event > reply.event,
  );
  cluster.expect(
    retry === undefined,
    `p2 delivered 'second text' at #${delivery?.event}, and its reply reached p1 at #${reply.event}. p1 sent that text again at #${retry?.event}. Only the reply to 'first text' was lost`,
    retry,
    'Take out the texts that an acknowledgement confirms, by their numbers. One acknowledgement may confirm several texts, or another text than the oldest: shift() alone is not enough.',
  );
}
