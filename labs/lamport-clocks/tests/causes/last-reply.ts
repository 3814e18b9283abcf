// Part B: tells which end is to blame if p1 repeats its last text after p2 has answered it.

import type { Cluster, StallCause } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';
import { numbersIn } from './first-attempt.ts';

const REPLY_LAGS =
  'p2 seems to have chosen the number for its reply before it counted the text. Deliver and count first, and then acknowledge with the new count: not with a variable that still has the old one.';
const SENDER_KEEPS =
  'The sender takes out every text that is confirmed, the last one too, and then cancels its timer: see whether it needs > or >=. Both ends have to mean the same by the number: the last text delivered, or the next one due.';

/** Compares the reply to the last text with the reply to its copy. Finds nothing unless each has exactly one number. */
export function repliesToTheLastText(
  cluster: Cluster<FifoLinks>,
): Omit<StallCause<FifoLinks>, 'at'> | undefined {
  const last = cluster.outputs('delivered').at(-1);
  const [text] = cluster.delivered(({ event }) => event === last?.event);
  if (text === undefined) return undefined;
  const [copy] = cluster.delivered(
    ({ event, message }) =>
      event > text.event && JSON.stringify(message) === JSON.stringify(text.message),
  );
  if (copy === undefined) return undefined;
  const [first, second] = [text, copy].map((arrival) => {
    const numbers = cluster
      .sent(({ event }) => event === arrival.event)
      .flatMap(({ message }) => numbersIn(message));
    return numbers.length === 1 ? numbers[0] : undefined;
  });
  if (first === undefined || second === undefined || second < first) return undefined;
  return first === second
    ? {
        sentence: `It answered the last text and its copy both with ${first}`,
        advice: SENDER_KEEPS,
      }
    : {
        sentence: `It answered the last text with ${first} at #${text.event}, and its copy with ${second} at #${copy.event}`,
        advice: REPLY_LAGS,
      };
}
