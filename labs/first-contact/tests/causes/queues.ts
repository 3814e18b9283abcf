// Part A. Explains the slips of a client that holds a request back until the one before it is answered.

import type { StallCause, StopExplainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import type { Asked, Exchange } from '../exchange.ts';
import { attemptsOf } from './attempts.ts';

type Cause = StallCause<FirstContact> | undefined;

/** Finds an echo that its client never sent, though it sent and answered the one before. */
export function neverLeftTheQueue(cluster: Exchange, operation: Asked): Cause {
  const { id, node } = operation;
  const before = answerBefore(cluster, operation);
  if (before === undefined || attemptsOf(cluster, operation).length > 0) return undefined;
  return {
    sentence: `${node} never sent ${id}. It answered ${before.id} at #${before.event}, and did not go on with ${id}`,
    at: before,
    advice: `If the client holds ${id} back in a queue, let it send the next request when it has responded to one. Check the condition there: one request is enough. Without a queue, onRequest sends each request, also while another one is open.`,
  };
}

/** Finds an echo that was first sent with the answer to the one before, and never again. For a client that has no timer left. */
export function leftTheQueueWithoutATimer(cluster: Exchange, operation: Asked): Cause {
  const { id, node } = operation;
  const before = answerBefore(cluster, operation);
  const [at, retry] = attemptsOf(cluster, operation);
  if (at === undefined || retry !== undefined || at.event !== before?.event) return undefined;
  if (cluster.pending().some((one) => one.kind === 'timer' && one.node === node)) return undefined;
  if (cluster.acts.some((act) => act.kind === 'timer' && act.node === node && act.event > at.event))
    return undefined;
  return {
    sentence: `${node} sent ${id} only once, when it answered ${before.id} at #${at.event}. No timer of ${node} has fired since, and none is set`,
    at,
    advice: `A request that has waited needs a timer, too: set it wherever the client sends. If #${at.event} cancels a timer, do that before the next request is sent. A cancelTimer after setTimer stops the new timer.`,
  };
}

/** Advice for an echo that got the text of `owner` before its client had sent it at all. */
export function adviceOnUnsentAnswer(
  cluster: Exchange,
  operation: Asked,
  owner: Asked,
): string | undefined {
  const { id, node } = operation;
  const answer = cluster.responses((act) => act.id === id)[0];
  const [sent] = attemptsOf(cluster, owner);
  const [own] = attemptsOf(cluster, operation);
  if (answer === undefined || sent === undefined || owner.answered) return undefined;
  if (own !== undefined && own.event < answer.event) return undefined;
  return `${node} sent ${owner.id} at #${sent.event}, and responded to ${id}, which it had not sent yet. If the client has a queue, a new request goes to its end (push), and a reply answers its first (shift). pop and unshift use the other ends. Without a queue, check that onRequest sends the new request.`;
}

/** Finds a client that responded twice, after it had sent an answered echo again in place of the next one. */
export const answeredStaysInTheQueue: StopExplainer<FirstContact> = (cluster, violation) => {
  const [first, second] = cluster.operations;
  if (violation.kind !== 'code' || first === undefined || second === undefined) return undefined;
  if (!violation.sentence.includes('answered already')) return undefined;
  const at = answerBefore(cluster, second);
  if (at === undefined || attemptsOf(cluster, second).length > 0) return undefined;
  if (!attemptsOf(cluster, first).some(({ event }) => event === at.event)) return undefined;
  return {
    sentence: `${at.node} answered ${first.id}, and then sent ${first.id} again in place of ${second.id}`,
    at,
    advice:
      'Take the answered request out of the queue before the client sends the next: queue.shift(). queue[0] and queue.slice(1) leave the queue as it is.',
  };
};

/** Finds a client that missed a value at the reply to its last request, and had sent that request at the reply before. */
export const queueIsEmpty: StopExplainer<FirstContact> = (cluster, violation) => {
  const last = cluster.operations.at(-1);
  if (violation.kind !== 'code' || violation.handler !== 'onMessage') return undefined;
  if (last === undefined || last.answered || violation.node !== last.node) return undefined;
  if (!/TypeError: Cannot.*undefined/.test(violation.sentence)) return undefined;
  const at = answerBefore(cluster, last);
  if (at === undefined || attemptsOf(cluster, last)[0]?.event !== at.event) return undefined;
  return {
    sentence: `${at.node} sent ${last.id} when it answered ${at.id}, and no request waits behind ${last.id}`,
    at,
    advice:
      'If the line reads the next request of a queue, check first that there is one: the first entry of an empty list is undefined.',
  };
};

/** The act in which the client answered the request before this one, if the text of that request shows in a message. */
function answerBefore(
  cluster: Exchange,
  operation: Asked,
): ReturnType<Exchange['responses']>[number] | undefined {
  const before = cluster.operations[cluster.operations.indexOf(operation) - 1];
  if (before?.node !== operation.node || attemptsOf(cluster, before).length === 0) return undefined;
  return cluster.responses(({ id }) => id === before.id)[0];
}
