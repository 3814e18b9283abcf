// Part C. Explains an error in the server by the name of a counter that each plain object has as a property.

import type { StopExplainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';

/** Finds a server that failed at a request for such a counter. For a run with one request at a time. */
export const nameIsInherited: StopExplainer<FirstContact> = (cluster, violation) => {
  const request = cluster.operations.at(-1)?.request;
  if (violation.kind !== 'code' || violation.node !== SERVER) return undefined;
  if (request === undefined || !('counter' in request) || !(request.counter in {}))
    return undefined;
  const at = cluster.sent(({ to }) => to === SERVER).at(-1);
  if (at === undefined) return undefined;
  return {
    sentence: `the request is about the counter '${request.counter}'`,
    at,
    advice: `Any text may name a counter. Keep the counters in a Map: a plain object already has a property '${request.counter}'.`,
  };
};
