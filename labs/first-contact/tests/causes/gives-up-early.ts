// Part A. Explains a request without an answer by a client that gives it a new number before the reply can come.

import type { StallCause } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import type { Asked, Exchange } from '../exchange.ts';
import { numbersOf } from './message-fields.ts';

/** Finds a timer that sent an echo under another number while the reply to its first attempt was under way. For a run without faults. */
export function givesUpEarly(
  cluster: Exchange,
  { id, node, request }: Asked,
): StallCause<FirstContact> | undefined {
  if (request.kind !== 'echo') return undefined;
  const text = JSON.stringify(request.text);
  const [first, retry] = cluster.sent(
    (act) => act.node === node && JSON.stringify([act.message]).includes(text),
  );
  if (first === undefined || retry === undefined) return undefined;
  const at = cluster.acts.find(({ kind, event }) => kind === 'timer' && event === retry.event);
  const [served] = cluster.delivered(({ sentBy }) => sentBy === first.event);
  const [reply] = cluster.delivered((act) => act.node === node && act.sentBy === served?.event);
  if (at?.kind !== 'timer' || reply === undefined || reply.event < at.event) return undefined;
  // Only a number that the reply repeats names the request. Another one may count the attempts.
  const [was, another] = numbersOf(first.message).filter((one) =>
    numbersOf(reply.message).includes(one),
  );
  if (was === undefined || another !== undefined) return undefined;
  const field = was.slice(0, was.lastIndexOf(' ') + 1);
  const now = numbersOf(retry.message).find((one) => one.startsWith(field));
  if (now === undefined || now === was) return undefined;
  return {
    sentence: `${id} has no answer: the timer '${at.name}' of ${node} fired after ${at.atMs - first.atMs} ms, and ${node} asked again with ${now} in place of ${was}. The reply with ${was} came after that, at #${reply.event}`,
    at,
    advice: `Set the timer for longer than ROUND_TRIP_MS: a reply may take ${ROUND_TRIP_MS} ms. A retry keeps the number of its request, so that the reply to any attempt answers it.`,
  };
}
