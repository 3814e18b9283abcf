// Explains why the server tried to send or output undefined or NaN, by the request that it was handling.

import type { StopExplainer, Violation } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import type { Exchange, ExchangeAct } from '../exchange.ts';

/** Finds a server that answers another request like an echo. For a run with one request at a time. */
export const takenForAnEcho: StopExplainer<FirstContact> = (cluster, violation) => {
  const at = sendingBefore(cluster, violation, /message\S*\.text is undefined/);
  const open = cluster.operations.find(({ answered }) => !answered);
  if (at === undefined || open === undefined || open.request.kind === 'echo') return undefined;
  const { kind } = open.request;
  return {
    sentence: `${open.id} is a request of the kind '${kind}', which has no text`,
    at,
    advice: `Only an echo is answered with a text. Let the server look at request.kind, and give '${kind}' a case of its own. Its answer is in contract.ts.`,
  };
};

/** Finds a server that has no response for a kind of request. For a run with one request at a time. */
export const kindHasNoResponse: StopExplainer<FirstContact> = (cluster, violation) => {
  const at = sendingBefore(cluster, violation, /message\.response is undefined/);
  const open = cluster.operations.find(({ answered }) => !answered);
  if (at === undefined || open?.invokedAtMs !== at.atMs) return undefined;
  const { kind } = open.request;
  if (cluster.operations.find(({ request }) => request.kind === kind) !== open) return undefined;
  return {
    sentence: `${open.id} is the first request of the kind '${kind}', and ${SERVER} had no response to send`,
    at,
    advice: `Give '${kind}' a case in the server, and let that case return its response (see contract.ts). If your code does that, follow the response from there to this.send: a Map finds it only under the key that stored it.`,
  };
};

/** Finds a server that has no value for a new counter. For a run without faults, with one request at a time. */
export const newCounterHasNoValue: StopExplainer<FirstContact> = (cluster, violation) => {
  const at = sendingBefore(cluster, violation, /\.value is (NaN|undefined)/);
  const open = cluster.operations.find(({ answered }) => !answered);
  if (at === undefined || open === undefined || !('counter' in open.request)) return undefined;
  const { counter } = open.request;
  const isKnown = cluster.operations.some(
    ({ answered, request }) => answered && request.kind === 'add' && request.counter === counter,
  );
  if (isKnown || cluster.outputs('added').some(({ data }) => data.counter === counter))
    return undefined;
  return {
    sentence: `nobody has added to '${counter}' before ${open.id}`,
    at,
    advice:
      'Every counter begins at 0. A Map gives undefined for a new name, and undefined plus a number is NaN. Check that the server begins with 0 there: `counters.get(name) ?? 0`. If it does, check the other names that the value is made from.',
  };
};

/** Finds a server that replies to a request before its turn. For a run that delays or loses the first message of its only client. */
export const repliesBeforeTheTurn: StopExplainer<FirstContact> = (cluster, violation) => {
  const at = sendingBefore(cluster, violation, /message\.\w+ is undefined/);
  const [first, second] = cluster.operations;
  if (at === undefined || first === undefined || second?.invokedAtMs !== at.atMs) return undefined;
  if (cluster.delivered(({ node }) => node === SERVER).length > 0) return undefined;
  return {
    sentence: `the message about ${second.id} overtook the one about ${first.id}`,
    at,
    advice:
      'A request that waits for its turn has no answer yet. Send its reply only when the server has performed it.',
  };
};

/** The last message to the server, if its onMessage failed with this error. The event that failed has no acts. */
function sendingBefore(
  cluster: Exchange,
  violation: Violation,
  error: RegExp,
): ExchangeAct | undefined {
  if (violation.kind !== 'code' || violation.node !== SERVER) return undefined;
  if (violation.handler !== 'onMessage' || !error.test(violation.sentence)) return undefined;
  return cluster.sent(({ to }) => to === SERVER).at(-1);
}
