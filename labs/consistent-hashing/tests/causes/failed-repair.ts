// Says how far the repair of a stale keeper has come. Only the text of a failure depends on this.

import type { NodeId } from '@netsplit/simulator';
import type { Asked, Store } from '../store.ts';

interface Cause {
  readonly sentence: string;
  readonly at: Store['acts'][number] | Asked;
  readonly advice: string;
}

/**
 * Looks for the `values` that a read has found in the messages to a keeper, which still lacks some of them.
 *
 * @returns undefined if the keeper served the read, or the messages encode their values
 */
export function whyNotRepaired(
  store: Store,
  read: Asked,
  keeper: NodeId,
  values: readonly string[],
  has: readonly string[],
): Cause | undefined {
  const lacking = values.find((value) => !has.includes(value));
  if (lacking === undefined || read.node === keeper) return undefined;
  const carries = (message: unknown, value: string): boolean =>
    JSON.stringify(message).includes(JSON.stringify(value));
  const recent = store.delivered(({ atMs }) => atMs >= read.invokedAtMs);
  if (!recent.some(({ message }) => carries(message, lacking))) return undefined;
  const arrivalOf = (value: string) =>
    recent.find(({ node, message }) => node === keeper && carries(message, value));
  const ignored = arrivalOf(lacking);
  if (ignored !== undefined) {
    return {
      sentence: `A message with "${lacking}" reached ${keeper} in #${ignored.event}`,
      at: ignored,
      advice: `The repair has arrived, so look at its receiver. ${keeper} has to store reconcile([...own, ...arrived]), whatever it has under the key already.`,
    };
  }
  for (const value of values) {
    const partial = arrivalOf(value);
    if (partial === undefined) continue;
    return {
      sentence: `${keeper} got "${value}" in #${partial.event}, but no message with "${lacking}"`,
      at: partial,
      advice:
        'A repair brings all versions that stand: those that reconcile returns for the answers of all keepers. Do not send only the newest, or the answer of one keeper.',
    };
  }
  return {
    sentence: `No message with one of these values has reached ${keeper} since the read began`,
    at: read,
    advice:
      'Compare each answer with the versions that stand, by their names (isSame). Send the standing versions, and not its own answer, to each keeper that differs. That may be one that has nothing, only some of the values, or as many older values or more.',
  };
}
