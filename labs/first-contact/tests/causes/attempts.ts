// Finds the messages of an echo by its text, for explainers.

import type { Asked, Exchange } from '../exchange.ts';
import { carries } from './message-fields.ts';

/** The messages in which a client sent the text of an echo. Empty for other requests, and for a text that two requests have. */
export function attemptsOf(cluster: Exchange, operation: Asked): ReturnType<Exchange['sent']> {
  const { node, request } = operation;
  if (request.kind !== 'echo') return [];
  const isShared = cluster.operations.some(
    (other) => other !== operation && carries(other.request, request.text),
  );
  return isShared
    ? []
    : cluster.sent((act) => act.node === node && carries(act.message, request.text));
}
