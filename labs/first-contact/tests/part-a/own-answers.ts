import { invariant } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { adviceOnChangedRetry } from '../causes/changed-retry.ts';
import { adviceOnUnsentAnswer } from '../causes/queues.ts';
import { adviceOnRepliesOfOneEvent } from '../causes/replies-of-one-event.ts';
import { adviceOnRenumberedReply, adviceOnRepeatedNumber } from '../causes/wrong-numbers.ts';
import { type Asked, type Exchange, told } from '../exchange.ts';

// Part A: each echo gets its own text back.

/** Ends a run at the first mix-up. The next reply may cause an error that hides it. */
export const noEchoIsMixedUp = invariant<FirstContact>(
  'no request gets the answer to another one',
  (report, cluster) => (act) => {
    if (act.kind !== 'responded') return;
    const operation = cluster.operations.find(({ id }) => id === act.id);
    if (operation === undefined || isEcho(operation)) return;
    const advice = adviceOnWrongEcho(cluster, operation);
    if (advice !== undefined) report(told(operation), act, advice);
  },
);

export const anAnswerIsItsRequestsOwn = invariant<FirstContact>(
  'an answer is the answer to its own request',
  (report, cluster) => (act) => {
    if (act.kind !== 'responded') return;
    const operation = cluster.operations.find(({ id }) => id === act.id);
    if (operation === undefined || isEcho(operation)) return;
    report(told(operation), act, adviceOnWrongEcho(cluster, operation));
  },
  {
    advice:
      'Let the server send the text of the request back, and respond with the text of that reply.',
  },
);

/** The request to which the wrong text belongs shows who mixed the two up. */
function adviceOnWrongEcho(cluster: Exchange, operation: Asked): string | undefined {
  const { node, response } = operation;
  const owners = cluster.operations.filter(
    ({ request, invokedAtMs }) =>
      invokedAtMs <= cluster.nowMs &&
      request.kind === 'echo' &&
      response?.kind === 'echoed' &&
      request.text === response.text,
  );
  const owner = owners.find((one) => one.node === node) ?? owners[0];
  if (owner === undefined) return undefined;
  if (owner.node !== node)
    return `That is the text of ${owner.id}, a request of ${owner.node}. Two clients use the same numbers: let the server keep them apart, and reply to the client that asked.`;
  const cause =
    adviceOnChangedRetry(cluster, operation) ??
    adviceOnRepliesOfOneEvent(cluster, operation) ??
    adviceOnUnsentAnswer(cluster, operation, owner) ??
    adviceOnRepeatedNumber(cluster, operation) ??
    adviceOnRenumberedReply(cluster, operation, owner);
  if (cause !== undefined) return `That is the text of ${owner.id}. ${cause}`;
  return owner.answered
    ? `That is the text of ${owner.id}, which was answered before. Never give a number to a second request, and ignore a reply whose number is not open.`
    : `That is the text of ${owner.id}, which is open, too. Give each request a number of its own, let the reply repeat it, and respond to the request with that number. If your code does that, check that onRequest stores the id under the number that it sends, and that onMessage takes the id from that entry.`;
}

export function isEcho({ request, response }: Asked): boolean {
  return request.kind === 'echo' && response?.kind === 'echoed' && response.text === request.text;
}

export function expectEcho(cluster: Exchange, operation: Asked): void {
  cluster.expect(
    isEcho(operation),
    `${told(operation)}: the answer to an echo is { kind: 'echoed', text } with the same text`,
    operation,
    adviceOnWrongEcho(cluster, operation) ??
      'Look at the value that the client gives to this.respond. It has to be an Echoed (see contract.ts): not the request, the text alone, or the message around it.',
  );
}
