// Parts A and B. Explains a failure by a copy that came after its client had had the answer.

import type { Explainer, StopExplainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { deletionsOf } from '../kept-answers.ts';

/** Finds a line that was printed again after the server had stored its answer and then deleted one. For a run without equal lines. */
export const forgotTheNumberToo: Explainer<FirstContact> = (cluster, { advice, event }) => {
  const printed = cluster.outputs('printed');
  const again = printed.find((act) => act.event === event);
  const first = printed.find(({ data }) => data.line === again?.data.line);
  if (advice !== undefined || again === undefined || first === undefined) return undefined;
  const deleted = deletionsOf(cluster).findLast((act) => act.event <= again.event);
  const asked = cluster.operations.find(
    ({ request }) => request.kind === 'print' && request.line === first.data.line,
  );
  if (deleted === undefined || (asked?.answeredAtMs ?? Infinity) > deleted.atMs) return undefined;
  return {
    sentence: `${first.data.client} had its answer, and ${SERVER} deleted an answer at #${deleted.event}`,
    advice:
      'This is step 6 of part B. A copy may come after the server has deleted its answer. Keep for each client the number below which all is answered, never lower it, and drop a request below it.',
  };
};

/** Finds a server that had no response for a message, when its only client had all its answers. */
export const oldCopyHasNoAnswer: StopExplainer<FirstContact> = (cluster, violation) => {
  if (violation.kind !== 'code' || violation.node !== SERVER) return undefined;
  if (violation.handler !== 'onMessage' || !violation.sentence.includes('undefined'))
    return undefined;
  const messages = cluster.sent(({ to }) => to === SERVER);
  const [at] = messages;
  if (at === undefined || cluster.operations.some(({ answered }) => !answered)) return undefined;
  // The first message is the one that failed only if no other is missing.
  if (cluster.delivered(({ sentBy }) => sentBy === at.event).length > 0) return undefined;
  if (messages.length > cluster.delivered(({ node }) => node === SERVER).length + 1)
    return undefined;
  return {
    sentence: `this first message of ${at.node} came late, when ${at.node} had all its answers`,
    at,
    advice:
      'The server has deleted the answer to an old copy, and nobody waits for it. If it finds no answer for an old number, let it return without a reply.',
  };
};

/** Finds a server that misses a value after it has deleted answers. The run does not tell which message failed, so the advice names a condition. */
export const copyAfterADeletion: StopExplainer<FirstContact> = (cluster, violation) => {
  if (violation.kind !== 'code' || violation.node !== SERVER) return undefined;
  if (violation.handler !== 'onMessage' || !violation.sentence.includes('undefined'))
    return undefined;
  const at = deletionsOf(cluster).at(-1);
  if (at === undefined) return undefined;
  return {
    sentence: `${SERVER} deleted an answer, and a copy of a request may come after its answer is deleted`,
    at,
    advice:
      'If the last message is such a copy, its client has the answer already. When the server finds no answer for an old number, let it return without a reply.',
  };
};
