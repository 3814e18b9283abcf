// Part A. Tells by the numbers in the messages which end has mixed up two echoes.

import { SERVER } from '../../given.ts';
import type { Asked, Exchange } from '../exchange.ts';
import { attemptsOf } from './attempts.ts';
import { carries, fieldsOf, numbersOf } from './message-fields.ts';

/** Advice for an echo whose first message differs from that of an earlier echo only in its text. */
export function adviceOnRepeatedNumber(cluster: Exchange, operation: Asked): string | undefined {
  const [own] = attemptsOf(cluster, operation);
  const numbers = numbersOf(own?.message);
  if (own === undefined || numbers.length === 0) return undefined;
  for (const other of cluster.operations.slice(0, cluster.operations.indexOf(operation))) {
    if (other.node !== own.node) continue;
    const same = attemptsOf(cluster, other).find(
      ({ message }) => withoutText(message, other) === withoutText(own.message, operation),
    );
    if (same === undefined) continue;
    return `${own.node} sent ${other.id} at #${same.event} and ${operation.id} at #${own.event}, both with ${numbers.join(', ')}. So the server cannot tell ${operation.id} from a copy of ${other.id}. Never give a number to a second request: count on once for each request, and do so before the next one is sent.`;
  }
  return undefined;
}

function withoutText(message: unknown, { request }: Asked): string {
  const text = request.kind === 'echo' ? request.text : '';
  return JSON.stringify(message).replaceAll(JSON.stringify(text), '');
}

/** Advice for an echo that got the text of `owner` from a reply with a number that `owner` never had. */
export function adviceOnRenumberedReply(
  cluster: Exchange,
  operation: Asked,
  owner: Asked,
): string | undefined {
  const [answer] = cluster.responses(({ id }) => id === operation.id);
  const [reply] = cluster.delivered(({ event }) => event === answer?.event);
  const [first, ...retries] = attemptsOf(cluster, owner);
  if (reply === undefined || first === undefined || owner.request.kind !== 'echo') return undefined;
  const [number, another] = numbersOf(reply.message);
  if (number === undefined || another !== undefined) return undefined;
  if (!carries(reply.message, owner.request.text)) return undefined;
  const field = number.slice(0, number.lastIndexOf(' '));
  const asked = fieldsOf(first.message).get(field);
  if (typeof asked !== 'number') return undefined;
  if ([first, ...retries].some(({ message }) => numbersOf(message).includes(number)))
    return undefined;
  return `${first.node} sent it with ${field} ${asked} at #${first.event}, and ${SERVER} sent it back with ${number} at #${reply.sentBy}. Look at the server: it stores and sends each answer under the number of the request that it has performed. If it counts the number that is due, it counts on only after that.`;
}
