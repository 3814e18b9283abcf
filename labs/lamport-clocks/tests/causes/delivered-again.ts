// Part B: tells which end is to blame for a text that is delivered a second time.

import type { Cluster, OutputAct, StallCause } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';

const COPY_NOT_SEEN =
  'The receiver did not take the copy for one. Deliver a text only if its number is exactly the next one of its sender. After each delivery, store the new count under the name of the sender, where you look it up, and keep it for good.';
const NEW_NUMBER =
  'Compare the two messages. A retry carries the number that its text had the first time. If the numbers are equal, look at the receiver: it delivers only the next number of its sender.';

/** Compares the messages at whose arrival the text was delivered. Finds nothing unless both have the text in a field. */
export function whyDeliveredAgain(
  cluster: Cluster<FifoLinks>,
  again: OutputAct<FifoLinks, 'delivered'>,
): Omit<StallCause<FifoLinks>, 'at'> | undefined {
  const { from, text } = again.data;
  const events = cluster
    .outputs('delivered')
    .filter(({ node, data }) => node === again.node && data.from === from && data.text === text)
    .map(({ event }) => event);
  const arrivals = cluster.delivered(
    (act) =>
      act.from === from &&
      events.includes(act.event) &&
      Object.values(act.message ?? {}).includes(text),
  );
  const last = arrivals.at(-1);
  if (last?.event !== again.event || arrivals.length < 2 || arrivals.length < events.length) {
    return undefined;
  }
  const same = arrivals.find(
    (act) => act !== last && JSON.stringify(act.message) === JSON.stringify(last.message),
  );
  return same === undefined
    ? {
        sentence: `The message that it got differs from the one of #${arrivals.at(-2)?.event}`,
        advice: NEW_NUMBER,
      }
    : { sentence: `It got the same message as at #${same.event}`, advice: COPY_NOT_SEEN };
}
