// Part A: says how a coin differs from 1/k. Only the text of a failure depends on this.

import type { StallCause } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import type { Contact } from '../part-a/long-interests.ts';
import { isRumour, type Sites } from '../sites.ts';

interface Odds {
  readonly k: number;
  /** The contacts that were judged, and those that ended the interest. */
  readonly throws: number;
  readonly ends: number;
}

/** @param passed a kind of contact for which the same coin was right */
export function whyOtherOdds(
  cluster: Sites,
  { k, throws, ends }: Odds,
  passed: Contact | undefined,
): StallCause<Gossip> {
  const tired = cluster.outputs('tired');
  const isTooOften = ends > throws / k;
  const measured =
    ends === 0
      ? 'No site lost interest in time'
      : `That is 1 in ${(throws / ends).toFixed(1)}, not 1 in ${k}`;
  const arrivals = new Map(cluster.delivered().map((act) => [act.event, act.message.kind]));
  const early = tired.filter(({ event }) => arrivals.has(event));
  const [first] = early;
  if (isTooOften && first !== undefined) {
    return {
      sentence: `${measured}. ${early.length} of these sites lost interest in onMessage, as ${first.node} did when it got a ${arrivals.get(first.event)} message`,
      at: first,
      advice:
        'Throw the coin once for each contact, when the next cycle begins. In onMessage, only store the answer. To hear the rumour again changes nothing.',
    };
  }
  const at = isTooOften ? tired[0] : cluster.sent(isRumour).at(-1);
  const often = isTooOften
    ? 'Throw it once for each contact: a second throw nearly doubles the odds. Its probability is 1 / k, however many contacts there were.'
    : 'Throw it for every contact that counts, the first one too. Its probability is 1 / k, and true means that the site stops.';
  if (passed === undefined) {
    return {
      sentence: measured,
      at,
      advice: `The coin is this.random.chance(1 / k), with the k of the rumour. ${often}`,
    };
  }
  return {
    sentence: `${measured}. The odds were right for ${passed.which} (${passed.counts} and coin)`,
    at,
    advice: `Look where your code tells these two kinds of contact apart. A blind contact, a useless one and one without an answer all get the same coin. ${often}`,
  };
}
