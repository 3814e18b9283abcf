// Explains a request that its client sends again and again by what the server does with the retries.

import type { Explainer, StallCause } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import type { Asked, Exchange } from '../exchange.ts';
import { fieldsOf } from './message-fields.ts';

/** No message of an answered request is under way for so long. */
const SETTLED_MS = 5000;

/** A server has no use for so many copies of one request. */
const MANY_COPIES = 10;

/** Tells whether the server ignores the retries, or c1 the replies. For a stalled run with one client. */
export function whoIgnores(
  cluster: Exchange,
  operation: Asked,
): StallCause<FirstContact> | undefined {
  const sinceMs = operation.invokedAtMs + SETTLED_MS;
  const replies = cluster.delivered(({ node, atMs }) => node === 'c1' && atMs > sinceMs);
  const [reply] = replies;
  if (reply !== undefined) {
    return {
      sentence: `${operation.id} has no answer, though c1 has got ${replies.length} messages from #${reply.event} on`,
      at: reply,
      advice: `Follow #${reply.event} through the client. Replies come in any order: it responds to each request that is open, also after a later one. If the reply has the wrong number, look at #${reply.sentBy}, where ${SERVER} sent it.`,
    };
  }
  const retries = cluster.delivered(({ node, atMs }) => node === SERVER && atMs > sinceMs);
  const [retry] = retries;
  if (retry === undefined) return undefined;
  if (cluster.sent(({ node, event }) => node === SERVER && event >= retry.event).length > 0)
    return undefined;
  return {
    sentence: `${operation.id} has no answer: from #${retry.event} on, ${SERVER} got ${retries.length} messages, and sent nothing back`,
    at: retry,
    advice:
      adviceOnStoredCopies(cluster, operation) ??
      adviceOnSmallerNumber(cluster, operation) ??
      `Follow #${retry.event} through the server: a copy gets a reply, too. If the server has deleted that answer, check each place where the client confirms: it reports its smallest open number, also after a second reply. If the request waits for its turn, check that c1 sends the missing one again.`,
  };
}

/** Advice for a server that stores a request again with each retry. The text of the request must be unique in the run. */
function adviceOnStoredCopies(cluster: Exchange, operation: Asked): string | undefined {
  const text = textOf(operation);
  const copies = text === undefined ? 0 : occurrences(text, cluster.inspect(SERVER));
  if (copies < MANY_COPIES) return undefined;
  return `${SERVER} holds the text of ${operation.id} ${copies} times in its fields. If that is the list of waiting requests, look at its first entry: a copy of a performed request may have stayed there, and blocks the others. Store a request only if that number is not there yet, or keep the requests in a Map under their numbers.`;
}

/** Advice for a retry in which a number is smaller than in the first message. A confirmation and a count of attempts only rise. */
function adviceOnSmallerNumber(cluster: Exchange, operation: Asked): string | undefined {
  const text = textOf(operation);
  if (text === undefined) return undefined;
  const attempts = cluster.sent(
    ({ node, message }) => node === operation.node && occurrences(text, message) > 0,
  );
  const [first] = attempts;
  if (first === undefined) return undefined;
  for (const retry of attempts) {
    const later = fieldsOf(retry.message);
    for (const [name, was] of fieldsOf(first.message)) {
      const now = later.get(name);
      if (typeof was !== 'number' || typeof now !== 'number' || now >= was) continue;
      return `${operation.node} sent ${operation.id} with ${name} ${was} at #${first.event}, and with ${name} ${now} at #${retry.event}. A retry keeps the number of its request, and a confirmation never goes down. If ${name} is one of the two, find the line that changes it, such as a comparison with = in place of ===. Otherwise follow a retry through the server: a copy gets a reply, too.`;
    }
  }
  return undefined;
}

function textOf({ request }: Asked): string | undefined {
  if (request.kind === 'echo') return request.text;
  return request.kind === 'print' ? request.line : undefined;
}

function occurrences(text: string, value: unknown): number {
  if (typeof value !== 'object' || value === null) return value === text ? 1 : 0;
  const parts = Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.values(value);
  return parts.reduce<number>((sum, part) => sum + occurrences(text, part), 0);
}

/** Finds a server whose last reply to a client that still waits went only to other clients. */
export const replyGoesToAnother: Explainer<FirstContact> = (cluster, { kind }) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  const at = cluster.delivered(({ node, from }) => node === SERVER && from === open?.node).at(-1);
  if (kind !== 'stalled' || open === undefined || at === undefined) return undefined;
  const receivers = cluster.sent(({ event }) => event === at.event).map(({ to }) => to);
  if (receivers.length === 0 || receivers.includes(open.node)) return undefined;
  return {
    sentence: `${SERVER} got a message of ${open.node} at #${at.event}, and replied to ${receivers[0]}`,
    at,
    advice:
      'Send each reply to the sender of the message that it answers, also a remembered answer for a copy.',
  };
};
