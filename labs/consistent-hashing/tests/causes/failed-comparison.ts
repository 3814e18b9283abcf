// Says how far the comparison of two keepers has come. Only the text of a failure depends on this.

import { allIn, listed, type Store } from '../store.ts';
import { contains } from './sent-values.ts';
import { expectKeptOrExplain } from './wrong-look.ts';

const NOT_SENT =
  'Compare with every other member in time, not always with the same. Compare the names of the versions, and not only the keys or the number of versions. ' +
  'A comparison may be lost, so offer a version again although you have sent it before.';
const SURPLUS =
  'A comparison brings a member only the keys that it keeps, and each version under its own key.';

/** Like `expectKept`, for the two keepers of a key, each of which has taken one of these values during a cut. */
export async function expectCompared(
  store: Store,
  key: string,
  values: readonly string[],
): Promise<void> {
  const healedAtMs = store.nowMs;
  await expectKeptOrExplain(store, store.nodes, 2, new Map([[key, values]]), (seen, look) => {
    const { node, isKeeper } = look;
    const value = values.find((one) => isKeeper && !look.values.includes(one));
    if (value === undefined) return { ...seen, advice: SURPLUS };
    if (isLost(store, value)) {
      return {
        ...seen,
        advice: `A keeper had "${value}" before the keepers compared, so look for the message that overwrote it. Store reconcile([...own, ...arrived]): neither copy replaces the other.`,
      };
    }
    const arrival = store.delivered(
      (act) => act.node === node && act.atMs >= healedAtMs && contains(act.message, { key, value }),
    )[0];
    if (arrival === undefined) return { ...seen, advice: NOT_SENT };
    return {
      ...seen,
      sentence: `${node} got a message with "${value}" from ${arrival.from} in #${arrival.event}. ${seen.sentence}`,
      advice: `The comparison has brought the value, so look at its receiver. ${node} has to store reconcile([...own, ...arrived]), although it has ${listed(look.values)} under the key already.`,
    };
  });
}

/** The last look at each node has not shown the value. */
function isLost(store: Store, value: string): boolean {
  return store.operations
    .slice(-store.nodes.length)
    .every(({ response }) => response?.kind === 'kept' && !allIn(response).includes(value));
}
