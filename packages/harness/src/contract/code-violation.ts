import { EventBudgetReached, NodeError, type Simulation, StateError } from '@netsplit/simulator';
import { Misuse } from './given-node.ts';
import { HandlerTimeout, type Hosting } from './hosting.ts';
import type { Violation } from './violation.ts';

/** The cure for a handler that does not return. */
export const LOOK_FOR_A_LOOP =
  'a handler runs to its end at one moment of virtual time: look for a loop whose condition never becomes false. To wait, set a timer and return';

/**
 * Turns an error from a running cluster into a failure of the code under test. Undefined if the error comes from the test
 * itself.
 *
 * @param roleOf the role that a node plays
 * @param simulation as the error left it: after a timeout, `current` is the event whose handler was stopped
 */
export function codeViolation(
  thrown: unknown,
  simulation: Pick<Simulation, 'current' | 'eventCount' | 'nowMs'>,
  hosting: Hosting,
  roleOf: (node: string) => string,
): Violation | undefined {
  const { current, eventCount, nowMs } = simulation;
  if (thrown instanceof NodeError) {
    const { node, event, cause } = thrown;
    if (cause instanceof Misuse) {
      const cure = cause.cure === undefined ? {} : { cure: cause.cure };
      const { handler } = thrown;
      return { kind: 'code', sentence: cause.message, node, handler, event, atMs: nowMs, ...cure };
    }
    if (hosting.contract.given?.[roleOf(node)] !== undefined) return undefined;
    const { message, handler: own, ...where } = hosting.explain(thrown.cause);
    // A graded report shows this name, so it must be one that the code defines.
    const isDefined = own !== undefined && hosting.define?.(own, roleOf(node)) !== undefined;
    const handler = isDefined ? own : thrown.handler;
    const field = thrown.cause instanceof StateError ? fieldOf(thrown.cause) : undefined;
    const definition = field === undefined ? {} : hosting.define?.(field, roleOf(node));
    const sentence =
      field === undefined
        ? `${node} failed in ${handler}: ${message}`
        : `after ${handler} of ${node}, ${message}`;
    return { kind: 'code', sentence, node, handler, event, atMs: nowMs, ...where, ...definition };
  }
  if (thrown instanceof HandlerTimeout && current !== undefined) {
    const { node, number: event } = current;
    const handler = HANDLER[current.kind] ?? current.kind;
    return {
      kind: 'code',
      sentence: `${node} never returned from ${handler}`,
      cure: LOOK_FOR_A_LOOP,
      isHang: true,
      ...hosting.define?.(handler, roleOf(node)),
      node,
      handler,
      event,
      atMs: nowMs,
    };
  }
  if (thrown instanceof EventBudgetReached) {
    return {
      kind: 'runaway',
      limit: 'events',
      sentence: `the cluster handled ${thrown.events} events in ${nowMs} ms of virtual time and never came to rest`,
      events: thrown.events,
      event: eventCount,
      atMs: nowMs,
    };
  }
  return undefined;
}

/** The field of the node that a path begins with: `log` of `log[3].apply`. */
function fieldOf({ path }: StateError): string {
  return /[\w$]+(?=[.[]|$)/.exec(path.replace(/^a (key|member) of /, ''))?.[0] ?? path;
}

const HANDLER: Readonly<Record<string, string>> = {
  start: 'onStart',
  message: 'onMessage',
  timer: 'onTimer',
  request: 'onRequest',
};
