// Explains a request without an answer by how its copies, or the replies to them, differ from the first ones.

import type { Explainer, StallCause } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import type { Asked, Exchange } from '../exchange.ts';
import { carries, fieldsOf } from './message-fields.ts';

/** Finds that the server ignores retries that lack a number of the first attempt. For a run with one request. */
export const retryLacksAField: Explainer<FirstContact> = (cluster, { kind }) => {
  const ignored = ignoredRetry(cluster);
  if (kind !== 'stalled' || ignored === undefined) return undefined;
  const { first, at } = ignored;
  const [missing] =
    [...fieldsOf(first.message)].find(
      ([name, value]) => typeof value === 'number' && !fieldsOf(at.message).has(name),
    ) ?? [];
  if (missing === undefined) return undefined;
  return {
    sentence: `The retry at #${at.sentBy} lacks the field '${missing}' of the first attempt, and ${SERVER} did not reply to it`,
    at,
    advice: `Let one method build the message, for onRequest and for onTimer. The server reads undefined in a missing field, and Math.max makes NaN of it. If the server does not need '${missing}', let it reply to each copy.`,
  };
};

/** Finds that the server ignores retries that have another value in place of the request. For a run with one request. */
export const retryLacksTheRequest: Explainer<FirstContact> = (cluster, { kind }) => {
  const ignored = ignoredRetry(cluster);
  if (kind !== 'stalled' || ignored === undefined) return undefined;
  const { first, at } = ignored;
  const request = JSON.stringify(cluster.operations[0]?.request);
  const [name] =
    [...fieldsOf(first.message)].find(([, value]) => JSON.stringify(value) === request) ?? [];
  const retried = name === undefined ? undefined : JSON.stringify(fieldsOf(at.message).get(name));
  if (retried === undefined || retried === request) return undefined;
  return {
    sentence: `The first attempt had the request in its field '${name}'. The retry at #${at.sentBy} has ${retried} there, and ${SERVER} did not reply to it`,
    at,
    advice:
      'Let onTimer send the request itself, as onRequest does: not its id, and not the whole entry in which the client stores it. It helps if one method builds the message for both.',
  };
};

/** The first attempt and the first retry that arrived, if the server has sent nothing since. None if the run has several requests. */
function ignoredRetry(cluster: Exchange) {
  if (cluster.operations.length !== 1) return undefined;
  const [first] = cluster.sent(({ node }) => node === 'c1');
  const at = cluster.delivered(({ node, sentBy }) => node === SERVER && sentBy !== first?.event)[0];
  if (first === undefined || at === undefined) return undefined;
  const replies = cluster.sent(({ node, event }) => node === SERVER && event >= at.event);
  return replies.length === 0 ? { first, at } : undefined;
}

/** Finds a server that put the text of an echo into its first reply, and into none that arrived. For a run with one request. */
export const copyGetsNoText: Explainer<FirstContact> = (cluster, { kind }) => {
  const [asked, another] = cluster.operations;
  if (kind !== 'stalled' || asked?.request.kind !== 'echo' || another !== undefined)
    return undefined;
  const { text } = asked.request;
  const [first] = cluster.sent(({ node }) => node === SERVER);
  const replies = cluster.delivered(({ node }) => node === 'c1');
  const [at] = replies;
  if (first === undefined || at === undefined || !carries(first.message, text)) return undefined;
  if (replies.some(({ message }) => carries(message, text))) return undefined;
  return {
    sentence: `The reply to a copy at #${at.sentBy} lacks the text, which the lost reply from #${first.event} had`,
    at,
    advice:
      'A client asks again because it has no answer. Let the server send the whole answer for each copy, not only a notice that it has seen the request.',
  };
};

/** Finds a server that replied to an echo, served its client's other requests, and then ignored each copy of that echo. */
export const copyIsTakenForOld: Explainer<FirstContact> = (cluster, { kind }) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (kind !== 'stalled' || open?.request.kind !== 'echo') return undefined;
  const { id, node, request } = open;
  const isItsOwn = ({ message }: { message: unknown }): boolean => carries(message, request.text);
  // Two requests may have the same text, and then a message does not show its request.
  if (cluster.operations.filter((one) => carries(one.request, request.text)).length > 1)
    return undefined;
  const reply = cluster.sent((act) => act.to === node && isItsOwn(act)).at(-1);
  if (reply === undefined) return undefined;
  const later = cluster.delivered((act) => act.from === node && act.event > reply.event);
  const at = later.find(isItsOwn);
  const other = later.findLast((act) => act.event < (at?.event ?? 0));
  if (at === undefined || other === undefined) return undefined;
  if (cluster.delivered((act) => act.node === node && isItsOwn(act)).length > 0) return undefined;
  if (cluster.sent(({ event }) => event === at.event).length > 0) return undefined;
  return {
    sentence: `${SERVER} replied to ${id} at #${reply.event}, and that reply was lost. After another message of ${node} at #${other.event}, it sent nothing back for the copy at #${at.event}`,
    at,
    advice: `Let the server reply to each copy, also after later requests: a smaller number may still be open. If it forgets answers (part B), check that ${node} confirms only those below its smallest open number, and that the server deletes only those.`,
  };
};

/** Tells why a client ignores replies that come after its retries. For a run with one request, in which no message is lost. */
export function whyLateRepliesFail(
  cluster: Exchange,
  operation: Asked,
): StallCause<FirstContact> | undefined {
  const [first, retry] = cluster.sent(({ node }) => node === operation.node);
  const [at] = cluster.delivered(({ node }) => node === operation.node);
  if (first === undefined || retry === undefined || at === undefined) return undefined;
  if (at.event < retry.event) return undefined;
  const [served] = cluster.delivered(({ event }) => event === at.sentBy);
  if (served?.sentBy !== first.event) return undefined;
  const replied = fieldsOf(at.message);
  const retried = fieldsOf(retry.message);
  const shared = [...fieldsOf(first.message)].filter(
    ([name, value]) => typeof value === 'number' && replied.get(name) === value,
  );
  if (shared.length === 0) return undefined;
  const [name, was] = shared.find(([field, value]) => retried.get(field) !== value) ?? [];
  const change =
    name === undefined || !retried.has(name)
      ? ''
      : ` with ${name} ${JSON.stringify(retried.get(name))} in place of ${name} ${JSON.stringify(was)}`;
  return {
    sentence: `${operation.node} asked again at #${retry.event}${change}. The reply to its first attempt came at #${at.event}, and it did not respond`,
    at,
    advice: `A retry keeps the number of its request, and the reply to any attempt answers it, however late it comes. Follow #${at.event} through the client: it must not have given the request up, and must not check the attempt or the age of a reply. A longer timer does not help, because a delay has no limit.`,
  };
}

/** Finds a server that replied to a client's first message, a reading, and ignored a later one. */
export function readingGetsNoSecondReply(
  cluster: Exchange,
  { id, node, answered }: Asked,
): StallCause<FirstContact> | undefined {
  const replies = cluster.sent(({ to }) => to === node);
  const isIgnored = (event: number): boolean => replies.every((reply) => reply.event !== event);
  const [first, ...later] = cluster.delivered(({ from }) => from === node);
  const at = later.find(({ event }) => isIgnored(event));
  if (answered || first === undefined || at === undefined || isIgnored(first.event))
    return undefined;
  return {
    sentence: `${SERVER} replied to ${id} at #${first.event}, and sent nothing back when ${node} asked again at #${at.event}`,
    at,
    advice:
      'A copy of a reading needs a reply, too. Store the answer to a reading like that to an addition, also if its value is 0, and keep it until its client has it (part B).',
  };
}
