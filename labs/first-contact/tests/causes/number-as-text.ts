// Explains a failure by a retry that has the name of its timer in place of its number.

import type { Explainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { fieldsOf } from './message-fields.ts';

/** Finds that the server never replies to retries that have a number of the first attempt as a text. For a run with one request. */
export const retryHasItsNumberAsText: Explainer<FirstContact> = (cluster, { kind }) => {
  if (kind !== 'stalled' || cluster.operations.length !== 1) return undefined;
  if (cluster.sent(({ node }) => node === SERVER).length > 0) return undefined;
  const [first] = cluster.sent(({ node }) => node === 'c1');
  const [at] = cluster.delivered(({ node }) => node === SERVER);
  if (first === undefined || at === undefined) return undefined;
  const retried = fieldsOf(at.message);
  for (const [name, value] of fieldsOf(first.message)) {
    if (typeof value !== 'number' || retried.get(name) !== String(value)) continue;
    return {
      sentence: `c1 first sent ${name} ${value}, and its retry at #${at.sentBy} has ${name} "${value}"`,
      at,
      advice: `The retry has a text in place of the number. For a Map and for ===, '${value}' is not ${value}. The name of a timer is a text: send Number(timer) in onTimer.`,
    };
  }
  return undefined;
};
