// Explains a failure by a retry that has the name of its timer in place of its number.

import type { Explainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import type { Exchange } from '../exchange.ts';
import { fieldsOf } from './message-fields.ts';
import { whyPrintedAgain } from './remembered-answers.ts';

/** Finds that the server never replies to retries that have a number of the first attempt as a text. For a run with one request. */
export const retryHasItsNumberAsText: Explainer<FirstContact> = (cluster, { kind }) => {
  if (kind !== 'stalled' || cluster.operations.length !== 1) return undefined;
  if (cluster.sent(({ node }) => node === SERVER).length > 0) return undefined;
  const [first] = cluster.sent(({ node }) => node === 'c1');
  const [at] = cluster.delivered(({ node }) => node === SERVER);
  if (first === undefined || at === undefined) return undefined;
  const changed = numberAsText(first.message, at);
  return changed && { ...changed, at };
};

/**
 * Finds a line that was printed again for a retry that has a number of the first attempt as a text. That is harmless for a
 * server with plain objects, so the finding only adds to the usual one.
 */
export const printedAgainForAText: Explainer<FirstContact> = (cluster, violation, test) => {
  const [first, second] = cluster.outputs('printed');
  if (violation.advice !== undefined || first === undefined || second === undefined)
    return undefined;
  if (second.event !== violation.event || first.data.line !== second.data.line) return undefined;
  const [attempt] = cluster.delivered((act) => act.event === first.event);
  const [retry] = cluster.delivered((act) => act.event === second.event);
  const changed = numberAsText(attempt?.message, retry);
  if (changed === undefined) return undefined;
  const usual = whyPrintedAgain(cluster, violation, test);
  return {
    sentence: [usual?.sentence ?? [], changed.sentence].flat().join('. '),
    advice: `${usual?.advice ?? test.guide} ${changed.advice}`,
  };
};

function numberAsText(
  first: unknown,
  retry: ReturnType<Exchange['delivered']>[number] | undefined,
): { readonly sentence: string; readonly advice: string } | undefined {
  const retried = fieldsOf(retry?.message);
  for (const [name, value] of fieldsOf(first)) {
    if (typeof value !== 'number' || retried.get(name) !== String(value)) continue;
    return {
      sentence: `c1 first sent ${name} ${value}, and its retry at #${retry?.sentBy} has ${name} "${value}"`,
      advice: `The retry has a text in place of the number. For a Map and for ===, '${value}' is not ${value}. The name of a timer is a text: send Number(timer) in onTimer.`,
    };
  }
  return undefined;
}
