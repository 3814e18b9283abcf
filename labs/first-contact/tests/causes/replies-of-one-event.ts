// Explains a wrong echo by a server that answers several waiting requests with the values of one message.

import { SERVER } from '../../given.ts';
import type { Asked, Exchange } from '../exchange.ts';
import { numbersOf } from './message-fields.ts';

const OF_THE_WAITING_ONE =
  'When the server serves requests that have waited, each needs its own number and its own text. Take both from the request that has waited, not from the message that has just arrived.';

/** Advice for an echo whose reply left the server in one event with another reply, if the two share only the number or only the text. */
export function adviceOnRepliesOfOneEvent(
  cluster: Exchange,
  { id, node, response }: Asked,
): string | undefined {
  const answer = cluster.acts.find((act) => act.kind === 'responded' && act.id === id);
  const [reply] = cluster.delivered(({ event }) => event === answer?.event);
  if (reply === undefined || response?.kind !== 'echoed') return undefined;
  const numbers = numbersOf(reply.message).join();
  if (numbers === '') return undefined;
  for (const { message } of cluster.sent(
    ({ event, to }) => event === reply.sentBy && to === node,
  )) {
    const hasText = JSON.stringify(message).includes(JSON.stringify(response.text));
    if (hasText === (numbersOf(message).join() === numbers)) continue;
    const [same, other] = hasText ? ['text', 'number'] : ['number', 'text'];
    return `Two replies that ${SERVER} sent at #${reply.sentBy} have the same ${same}, and not the same ${other}. ${OF_THE_WAITING_ONE}`;
  }
  return undefined;
}
