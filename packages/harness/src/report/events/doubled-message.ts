// Tells a message that the network doubled from two equal messages that a node sent.

import type { Trace, TraceEvent } from '@netsplit/simulator';

/** The earlier delivery of the very message that arrives in an event. Undefined if it arrives for the first time. */
export function earlierDeliveryOf(event: TraceEvent, trace: Trace): TraceEvent | undefined {
  const [n, index] = event.cause;
  const cause = trace.eventAt(n);
  if (event.kind !== 'message' || cause === undefined) return undefined;
  // A search or a random walk makes the copy when the message arrives.
  if (cause.kind === 'message' && cause.again === true && index === 0) return cause;
  const send = cause.effects.find(
    (effect) => effect.do === 'send' && (effect.i === index || effect.copy === index),
  );
  if (send?.do !== 'send' || send.copy === undefined) return undefined;
  const twin = send.i === index ? send.copy : send.i;
  return trace.events
    .slice(trace.positionOf(n), trace.positionOf(event.n))
    .find((other) => other.kind === 'message' && other.cause[0] === n && other.cause[1] === twin);
}

/** The words before the sentence of a second delivery. Empty for other events. */
export function doubledWords(event: TraceEvent | undefined, trace: Trace): string {
  const earlier = event && earlierDeliveryOf(event, trace);
  return earlier === undefined ? '' : `the network repeated the delivery of #${earlier.n}: `;
}
