// Explains a request that its client sends again and again by what the server does with the retries.

import type { Explainer, StallCause } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import type { Asked, Exchange } from '../exchange.ts';

/** No message of an answered request is under way for so long. */
const SETTLED_MS = 5000;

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
    advice: `Follow #${retry.event} through the server: a copy gets a reply, too. If the server has deleted that answer, check each place where the client confirms: it reports its smallest open number, also after a second reply. If the request waits for its turn, check that c1 sends the missing one again.`,
  };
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
