// Part A. Explains a message without a reply by the messages to which the server did reply.

import type { Explainer, StallCause, StopExplainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import type { Asked, Exchange, ExchangeAct } from '../exchange.ts';
import { attemptsOf } from './attempts.ts';
import { numbersOf, risingFields } from './message-fields.ts';

/** Advice for the first message of one of two echoes, if the server replied to that of the other. For a run without faults. */
export function adviceOnOneOfTwo(cluster: Exchange, ignored: ExchangeAct): string | undefined {
  const [first, second] = cluster.operations.map((one) => arrivalsOf(cluster, one)[0]);
  if (first === undefined || second === undefined) return undefined;
  const rising = risingFields(first.message, second.message);
  if (rising.length === 0) return undefined;
  if (ignored.event === first.event && hasReplied(cluster, second))
    return `${SERVER} replied to the second request at #${second.event}, and not to the first (${rising.join(', ')}). If it compares numbers, it takes the first number of the client for an old one. Let both ends begin with the same number, and drop only the numbers below the one that is due.`;
  if (ignored.event === second.event && hasReplied(cluster, first))
    return `${SERVER} replied to the first request at #${first.event}, and not to the second (${rising.join(', ')}). If it takes requests in turn, compare the number that is due after #${first.event} with the one in #${second.event}. Both ends count up by 1. The server has to store its count: a local variable or a copy such as { ...client } does not. It makes the record of a client only once: ask a Map with has(from), not with in.`;
  return undefined;
}

/** Finds a server that replied to the first of two echoes, got the second, and ignores the first since. For a run with one client. */
export function forgotTheFirstOfTwo(cluster: Exchange): StallCause<FirstContact> | undefined {
  const [one, other] = cluster.operations;
  if (one === undefined || other === undefined || one.answered) return undefined;
  const [first, ...retries] = arrivalsOf(cluster, one);
  const [second] = arrivalsOf(cluster, other);
  const [retry] = retries;
  if (first === undefined || second === undefined || retry === undefined) return undefined;
  if (!hasReplied(cluster, first) || second.event > retry.event) return undefined;
  if (retries.some((act) => hasReplied(cluster, act))) return undefined;
  // A number that rises with each retry counts attempts or time, and a falling one is another mistake.
  const isSteady = risingFields(retry.message, retries.at(-1)?.message).length === 0;
  if (!isSteady || retries.length < 2 || risingFields(retry.message, first.message).length > 0)
    return undefined;
  const ignores = `${SERVER} replied to ${one.id} at #${first.event}. From #${retry.event} on, it replies to no copy of ${one.id}`;
  const inSecond = risingFields(first.message, second.message);
  const [at, rising] =
    inSecond.length > 1 ? [second, inSecond] : [retry, risingFields(first.message, retry.message)];
  if (rising.length > 0) {
    return {
      sentence: `${ignores}. While ${one.id} was open, the numbers of c1 rose at #${at.sentBy} (${rising.join(', ')})`,
      at: retry,
      advice: `If one of these numbers confirms answers, it tells the server that ${one.id} is answered. Let c1 report its smallest open number: not its greatest one, and no count of answers. A retry keeps the number of its request.`,
    };
  }
  if (JSON.stringify(retry.message) !== JSON.stringify(first.message)) return undefined;
  const confirmation = cluster
    .delivered(({ node, event }) => node === SERVER && event < retry.event)
    .find((act) => act.event !== second.event && act.event !== first.event);
  if (confirmation !== undefined) return undefined;
  return {
    sentence: `${ignores}. In between, it got only ${other.id}, at #${second.event}`,
    at: retry,
    advice: `A later request does not say that the client has the earlier answers, and a copy gets a reply, too. If #${second.event} or #${retry.event} deletes the answer to ${one.id}, let the server delete only the answers below the number that the client confirms. If the server keeps only the last number and answer, the client may send only one request at a time.`,
  };
}

const FOR_EACH_CLIENT =
  'Each client counts its own requests, so all clients use the same numbers. Let the server keep its numbers and answers for each client separately, for example in a Map under from.';

/** Finds a server that replied to one client, and never to the same numbers from another. */
export const clientsShareTheirNumbers: Explainer<FirstContact> = (cluster, { kind, advice }) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (kind !== 'stalled' || advice !== undefined || open === undefined) return undefined;
  const arrivals = arrivalsOf(cluster, open);
  const [at] = arrivals;
  const numbers = numbersOf(at?.message).join(', ');
  if (at === undefined || numbers === '') return undefined;
  if (arrivals.some((act) => hasReplied(cluster, act))) return undefined;
  const served = cluster
    .delivered(({ node, from }) => node === SERVER && from !== open.node)
    .find(({ message }) => numbersOf(message).join(', ') === numbers);
  if (served === undefined || served.event > at.event || !hasReplied(cluster, served))
    return undefined;
  return {
    sentence: `${SERVER} replied to ${numbers} from ${served.from} at #${served.event}, and never to the same from ${open.node}`,
    at,
    advice: FOR_EACH_CLIENT,
  };
};

/** Finds a server that replied to an echo, then got messages only from other clients, and ignores the copies since. */
export const forgotForAnotherClient: Explainer<FirstContact> = (cluster, { kind, advice }) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (kind !== 'stalled' || advice !== undefined || open === undefined) return undefined;
  const [first, ...retries] = arrivalsOf(cluster, open);
  const [at] = retries;
  if (first === undefined || at === undefined || !hasReplied(cluster, first)) return undefined;
  if (JSON.stringify(at.message) !== JSON.stringify(first.message)) return undefined;
  if (retries.some((act) => hasReplied(cluster, act))) return undefined;
  const between = cluster.delivered(
    ({ node, event }) => node === SERVER && event > first.event && event < at.event,
  );
  const [other] = between;
  if (other === undefined || between.some(({ from }) => from === open.node)) return undefined;
  return {
    sentence: `${SERVER} replied to ${open.id} of ${open.node} at #${first.event}, then got a message of ${other.from} at #${other.event}, and replies to no copy of ${open.id}`,
    at,
    advice: `If A3 passes, the message of ${other.from} has changed what the server keeps for ${open.node}. ${FOR_EACH_CLIENT}`,
  };
};

/** Finds a server that has served one client, and misses a value at the first message of another. For a run in which messages keep their order. */
export const secondClientHasNoRecord: StopExplainer<FirstContact> = (cluster, violation) => {
  if (violation.kind !== 'code' || violation.node !== SERVER) return undefined;
  if (violation.handler !== 'onMessage' || !violation.sentence.includes('undefined'))
    return undefined;
  const served = cluster.delivered(({ node }) => node === SERVER);
  const at = cluster.sent(({ to }) => to === SERVER)[served.length];
  if (at === undefined || served[0] === undefined) return undefined;
  if (served.some(({ from }) => from === at.node)) return undefined;
  return {
    sentence: `this is the first message of ${at.node}, and ${SERVER} has heard only from ${served[0].from}`,
    at,
    advice: FOR_EACH_CLIENT,
  };
};

/** The events in which the text of an echo came to the server. */
function arrivalsOf(cluster: Exchange, operation: Asked): ReturnType<Exchange['delivered']> {
  const attempts = attemptsOf(cluster, operation);
  const sent = new Set(attempts.map(({ message }) => JSON.stringify(message)));
  return cluster.delivered(
    ({ node, from, message }) =>
      node === SERVER && from === operation.node && sent.has(JSON.stringify(message)),
  );
}

function hasReplied(cluster: Exchange, { event }: ExchangeAct): boolean {
  return cluster.sent((act) => act.event === event).length > 0;
}
