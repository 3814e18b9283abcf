// Part A. Explains a wrong echo by a retry that has the number of one request and the text of another.

import type { Asked, Exchange } from '../exchange.ts';
import { numbersOf } from './message-fields.ts';

/** Advice for an echo that was answered with the text of a retry, if an earlier message had the same number and the right text. */
export function adviceOnChangedRetry(
  cluster: Exchange,
  { id, node, request, response }: Asked,
): string | undefined {
  if (request.kind !== 'echo' || response?.kind !== 'echoed') return undefined;
  const answer = cluster.acts.find((act) => act.kind === 'responded' && act.id === id);
  const [reply] = cluster.delivered(({ event }) => event === answer?.event);
  const [number, another] = numbersOf(reply?.message);
  if (number === undefined || another !== undefined) return undefined;
  const numbered = cluster.sent(
    (act) => act.node === node && numbersOf(act.message).includes(number),
  );
  const has = (message: unknown, text: string): boolean =>
    JSON.stringify(message).includes(JSON.stringify(text));
  const [first] = numbered;
  const retry = numbered.find(({ message }) => has(message, response.text));
  if (first === undefined || retry === undefined) return undefined;
  if (!has(first.message, request.text) || has(retry.message, request.text)) return undefined;
  if (!cluster.acts.some(({ kind, event }) => kind === 'timer' && event === retry.event))
    return undefined;
  return `${node} sent ${number} with '${request.text}' at #${first.event}, and with '${response.text}' when its timer fired at #${retry.event}. Store each request under its number, and let onTimer send the stored request with that number, not the latest one.`;
}
