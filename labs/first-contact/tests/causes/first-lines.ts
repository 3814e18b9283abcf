// B1. Explains slips in the first version of a server that prints.

import type { Explainer, StopExplainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';

/** Finds a server that prints the first line for each copy, and never the second line. */
export const beginsAnewEachTime: Explainer<FirstContact> = (cluster, { kind }) => {
  const [first, second] = cluster.operations;
  if (kind !== 'stalled' || first?.request.kind !== 'print' || !first.answered) return undefined;
  const { line } = first.request;
  const printed = cluster.outputs('printed');
  const [, at] = printed;
  if (at === undefined || second === undefined) return undefined;
  if (printed.some(({ data }) => data.line !== line)) return undefined;
  return {
    sentence: `${SERVER} printed '${line}' ${printed.length} times, and nothing for ${second.id}`,
    at,
    advice:
      'The server did not know that it had printed this line, and may still wait for its number. If it makes an object for a new client, store that object in a field: `this.sessions.set(from, session)`. Then check that it counts on after each request.',
  };
};

/** Finds a server that tells of one line twice in one event. */
export const printedTwiceAtOnce: Explainer<FirstContact> = (cluster, { advice, event }) => {
  const [first, second] = cluster.outputs('printed');
  if (advice !== undefined || first === undefined || second === undefined) return undefined;
  if (first.event !== event || second.event !== event) return undefined;
  if (first.data.line !== second.data.line) return undefined;
  return {
    sentence: `${SERVER} told of the line twice in one event, #${event}`,
    advice:
      "One message led to output('printed', …) twice. Look for a second call of it, or of the method that prints. Call that method once, and use its result for both the memory and the reply.",
  };
};

/** Finds a server that handles a line as an addition. For a run with one request at a time. */
export const takenForAnAddition: StopExplainer<FirstContact> = (cluster, violation) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  const at = cluster.sent(({ to }) => to === SERVER).at(-1);
  if (violation.kind !== 'code' || violation.node !== SERVER) return undefined;
  if (at === undefined || open?.request.kind !== 'print') return undefined;
  if (!/\.counter is undefined/.test(violation.sentence)) return undefined;
  return {
    sentence: `${open.id} is a request of the kind 'print', which has no counter`,
    at,
    advice:
      "The line reached the code for counters. Give 'print' a case of its own, and end that case with return or break: otherwise a switch goes on into the next case.",
  };
};
