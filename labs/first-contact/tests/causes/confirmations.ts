// Part B. Explains a failure by the number with which a client confirms its answers.

import type { Explainer, StopExplainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { numbersOf } from './message-fields.ts';

/** Finds a client that tried to send Infinity after all its earlier requests were answered. */
export const smallestOfNone: StopExplainer<FirstContact> = (cluster, violation) => {
  if (violation.kind !== 'code' || violation.handler !== 'onRequest') return undefined;
  if (!/message\.\w+ is Infinity/.test(violation.sentence)) return undefined;
  const at = cluster.responses(({ node }) => node === violation.node).at(-1);
  const open = cluster.operations.filter(({ node, answered }) => node === at?.node && !answered);
  if (at === undefined || open.length > 1) return undefined;
  return {
    sentence: `${at.node} answered its last open request`,
    at,
    advice:
      'If this field holds the smallest open number, it needs a number also when nothing is open, and null confirms nothing. Take the next number then: Math.min(this.nextNumber, ...this.waiting.keys()).',
  };
};

/** Finds a server that neither prints nor replies, while the client sends a second number with its request. */
export const firstRequestIsDropped: Explainer<FirstContact> = (cluster, { kind }) => {
  const [at] = cluster.delivered(({ node }) => node === SERVER);
  const numbers = numbersOf(at?.message);
  const request = cluster.operations[0]?.request;
  if (kind !== 'stalled' || at === undefined || numbers.length < 2) return undefined;
  if (request?.kind !== 'print' || request.line === '') return undefined;
  if (cluster.outputs('printed').length > 0) return undefined;
  if (cluster.sent(({ node }) => node === SERVER).length > 0) return undefined;
  return {
    sentence: `${SERVER} got the first request at #${at.event}, with ${numbers.join(', ')}. It has printed nothing and sent nothing`,
    at,
    advice:
      "Give 'print' a case in the server. If it has one, check these numbers. c1 has no answer yet, so it must confirm none: it reports its smallest open number, not its next one. " +
      'The server drops only the numbers below that, and both ends begin with the same number.',
  };
};
