// Part A. Explains a request without an answer by the first message that is missing, or that had no effect.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FirstContact } from '../../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../../given.ts';
import type { Asked, Exchange, ExchangeAct } from '../exchange.ts';
import { givesUpEarly } from './gives-up-early.ts';
import { carries, risingFields } from './message-fields.ts';
import { neverLeftTheQueue } from './queues.ts';
import { adviceOnOneOfTwo } from './silent-server.ts';
import { adviceOnRepeatedNumber } from './wrong-numbers.ts';

type Cause = StallCause<FirstContact>;

const NO_REPLY =
  'Follow that message through Server.onMessage, and find why it does not reach this.send(from, …). Does the server look ' +
  "for the right kind? In the starter, message.kind is 'ask', and message.request.kind is 'echo'. " +
  'If the server takes requests in turn (part C), compare the number in the message with the one that it waits for: ' +
  'both ends begin with the same number, count up by 1, and keep their count. A request with the number that is due is no copy: < is not <=.';
const WRONG_RECEIVER =
  'In Server.onMessage, send the answer to the node that asked: this.send(from, …).';
const NO_RESPONSE =
  'In Client.onMessage, find the request by the number in the reply, and call this.respond with its id. If your code has ' +
  'that call, see why it is not reached: compare the kind and the number of the reply with what the client looks for. ' +
  'If they are wrong in the reply, look at the server.';
const SEND_AT_ONCE =
  'In Client.onRequest, send each request at once. The timer is only for a retry.';
const ANSWER_THE_OVERTAKEN = `${SERVER} has to answer a retry, though later requests came before it: a smaller number is not always a copy. If ${SERVER} keeps early requests in a list, check its order: sort() without a function does not sort by number.`;

const lostId = (id: string): string =>
  `c1 no longer has the id ${id} in its fields, or never had it. Client.onRequest stores the id under the number of the request. In Client.onMessage, find the request by the number in the reply, call this.respond with its id, and then delete only that entry.`;

function hasId(cluster: Exchange, id: string): boolean {
  return mentions(cluster.inspect('c1'), id);
}

function mentions(value: unknown, id: string): boolean {
  if (typeof value !== 'object' || value === null) return String(value).split(/\W+/).includes(id);
  const parts =
    Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.entries(value);
  return parts.some((part) => mentions(part, id));
}

/** Whether the text of an open echo came back to c1, and c1 had its id neither in a field nor in the reply. */
export function hasLostAnId(cluster: Exchange): boolean {
  return cluster.operations.some(
    ({ id, request, answered }) =>
      !answered &&
      request.kind === 'echo' &&
      cluster.delivered(
        ({ node, message }) =>
          node === 'c1' && carries(message, request.text) && !mentions(message, id),
      ).length > 0 &&
      !hasId(cluster, id),
  );
}

/** Advice for a client that has stored a request, and has sent nothing. */
export function adviceOnSilentClient(cluster: Exchange): string | undefined {
  if (cluster.sent().length > 0 || !cluster.operations.some(({ id }) => hasId(cluster, id)))
    return undefined;
  return 'c1 has stored a request, and has sent nothing. Let Client.onRequest send it: this.send(SERVER, …). If your code has that call, check each condition before it: after push, a list has the length 1, not 0. A method runs only with parentheses after its name.';
}

/** Advice for a server from which no message came back. */
export function adviceOnSilentServer(cluster: Exchange): string {
  return cluster.sent(({ node }) => node === SERVER).length === 0 ? NO_REPLY : WRONG_RECEIVER;
}

/** Finds the node that did not do its part for a request of c1. For a run without faults. */
export function whyUnanswered(cluster: Exchange, operation: Asked): Cause {
  const { id } = operation;
  const reply = arrivalWithout(cluster, 'c1', 'responded');
  if (reply !== undefined) {
    const hasty = givesUpEarly(cluster, operation);
    if (hasty !== undefined) return hasty;
    const sentence = `a reply of ${SERVER} came to c1, and c1 has not answered ${id}: respond(id, …)`;
    return { sentence, at: reply, advice: hasId(cluster, id) ? NO_RESPONSE : lostId(id) };
  }
  const request = arrivalWithout(cluster, SERVER, 'sent');
  if (request !== undefined) {
    const sentence = `${id} has no answer: ${SERVER} got a message of c1 at #${request.event}, and sent nothing back`;
    const advice = adviceOnRepeatedNumber(cluster, operation) ?? adviceOnOneOfTwo(cluster, request);
    return { sentence, at: request, advice: advice ?? NO_REPLY };
  }
  return (
    neverLeftTheQueue(cluster, operation) ?? {
      sentence: `${id} has no answer, and c1 has stopped sending`,
      at: operation,
      advice: `Check that c1 sends every request, also while another one is open, and that ${SERVER} replies to c1 for each.`,
    }
  );
}

/** Finds the node that delayed the answer to a request of c1. For a run without faults. */
export function whyLate(cluster: Exchange, operation: Asked): Cause {
  const tookMs = (operation.answeredAtMs ?? 0) - operation.invokedAtMs;
  const late = `nothing was lost, and ${operation.id} was answered after ${tookMs} ms`;
  const [first] = cluster.sent(({ node }) => node === 'c1');
  if (first !== undefined && first.atMs > ROUND_TRIP_MS / 2) {
    const sentence = `${late}: c1 sent its first message at ${first.atMs} ms`;
    return { sentence, at: first, advice: SEND_AT_ONCE };
  }
  const [astray] = cluster.sent(({ node, to }) => node === SERVER && to === SERVER);
  if (astray !== undefined) {
    const sentence = `${late}: ${SERVER} sent a message to itself at #${astray.event}`;
    return { sentence, at: astray, advice: WRONG_RECEIVER };
  }
  const repeated = adviceOnRepeatedNumber(cluster, operation);
  if (repeated !== undefined) return { sentence: late, at: operation, advice: repeated };
  const request = arrivalWithout(cluster, SERVER, 'sent');
  if (request !== undefined) {
    return {
      sentence: `${late}: ${SERVER} got a message of c1 at #${request.event}, and sent nothing back in that event`,
      at: request,
      advice:
        'Let the server perform a request and reply in the event in which the request arrives, not only when a copy or another request comes. If it takes requests in turn (part C), look at the number that is due: it rises by 1 with each performed request, and nothing else changes it.',
    };
  }
  return {
    sentence: late,
    at: operation,
    advice: `Follow the first message for ${operation.id}. The client sends it at once, the server replies with this.send(from, …), and the client responds to that reply.`,
  };
}

/** Advice for a lost request that has no answer while new requests keep coming, and the act to look at. Its sentence continues that of the test. */
export function whyStarved(cluster: Exchange, first: Asked): Cause {
  const timers = new Set(
    cluster.acts.flatMap((act) => (act.kind === 'timer' && act.node === 'c1' ? [act.event] : [])),
  );
  if (timers.size === 0) {
    return {
      sentence: '',
      at: first,
      advice:
        'No timer of c1 has fired. setTimer replaces a timer of the same name, so a new request must not set the timer of an old one, and its answer must not cancel it. Give each request a timer of its own.',
    };
  }
  const [retry] = cluster.delivered(({ sentBy }) => timers.has(sentBy));
  const [reply] = cluster.delivered(({ node, sentBy }) => node === 'c1' && sentBy === retry?.event);
  const isSame = JSON.stringify(retry?.message) === JSON.stringify(cluster.sent()[0]?.message);
  if (reply !== undefined && isSame) {
    return {
      sentence: `. c1 sent it again, and ${SERVER} replied at #${reply.sentBy}`,
      at: reply,
      advice: `Follow #${reply.event} through Client.onMessage. Replies come in any order: accept each whose request is open, also after one with a greater number. If the reply has the wrong number, look at the server.`,
    };
  }
  const confirmed = reply === undefined ? confirmedTheLostOne(cluster, retry) : undefined;
  if (confirmed !== undefined) return confirmed;
  if (retry === undefined) {
    return {
      sentence: '',
      at: first,
      advice:
        'A timer of c1 fired, and c1 sent nothing then. A new request, or its answer, must not make c1 forget an older request.',
    };
  }
  const came = `. The first retry came to ${SERVER} at #${retry.event}`;
  if (isSame) {
    return {
      sentence: `${came}. It is the same as the lost message, and got no reply`,
      at: retry,
      advice: ANSWER_THE_OVERTAKEN,
    };
  }
  const rising = risingFields(cluster.sent()[0]?.message, retry.message);
  const differs = `${came}. It differs from the lost message${rising.length > 0 ? `: ${rising.join(', ')}` : ''}`;
  if (isSentOnce(cluster, first)) {
    return {
      sentence: `${differs}. c1 never sent the text of ${first.id} again`,
      at: retry,
      advice:
        'Let c1 send each open request again, not only the latest. Store each request under its number until it is answered. If each has its own timer, onTimer finds the request by the name of that timer.',
    };
  }
  return {
    sentence: differs,
    at: retry,
    advice: `Let c1 send each open request again with its own number, not only the latest. If #${retry.event} is the first request with its number, look at the server. ${ANSWER_THE_OVERTAKEN}`,
  };
}

/** Whether exactly one message of c1 had the text of this echo. */
function isSentOnce(cluster: Exchange, { request }: Asked): boolean {
  if (request.kind !== 'echo') return false;
  const { text } = request;
  return cluster.sent(({ node, message }) => node === 'c1' && carries(message, text)).length === 1;
}

/** Finds a message before the retry in which two numbers had risen. One names its request, so the other may confirm answers. */
function confirmedTheLostOne(cluster: Exchange, retry: ExchangeAct | undefined): Cause | undefined {
  const lost = cluster.sent()[0]?.message;
  const at = cluster
    .delivered(({ node, event }) => node === SERVER && event < (retry?.event ?? 0))
    .find(({ message }) => risingFields(lost, message).length > 1);
  if (at === undefined) return undefined;
  return {
    sentence: `. ${SERVER} did not reply to the retry at #${retry?.event}. Before it, the numbers in the messages of c1 rose (${risingFields(lost, at.message).join(', ')})`,
    at,
    advice: `If one of these numbers confirms answers (part B), it must not rise while the first request is open. Let c1 report its smallest open number: not its latest one, and no count of answers. Otherwise ${SERVER} has to answer the retry: a smaller number is not always a copy.`,
  };
}

/** The first message whose arrival at a node led to no act of this kind in the same event. */
function arrivalWithout(
  cluster: Exchange,
  receiver: NodeId,
  kind: ExchangeAct['kind'],
): ExchangeAct | undefined {
  const events = new Set(cluster.acts.flatMap((act) => (act.kind === kind ? [act.event] : [])));
  return cluster.delivered(({ node, event }) => node === receiver && !events.has(event))[0];
}
