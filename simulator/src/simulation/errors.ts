import type { NodeId } from '../node/names.ts';

export { EffectRefused } from '../node/effect-checks.ts';

/**
 * The handler that was running. `constructor` covers the node's field initialisers; `disk.sync` covers
 * the effects that waited for a sync.
 */
export type HandlerName =
  | 'constructor'
  | 'onStart'
  | 'onMessage'
  | 'onTimer'
  | 'onRequest'
  | 'disk.sync';

/**
 * A node's code threw, or did something that nodes must not do. The run ends, because the node's state
 * is unreliable after half a handler.
 *
 * `cause` is the thrown value; its stack names the line.
 */
export class NodeError extends Error {
  override readonly name = 'NodeError';
  readonly node: NodeId;
  /** The number of the event whose handler failed. */
  readonly event: number;
  readonly handler: HandlerName;

  constructor(node: NodeId, event: number, handler: HandlerName, thrown: unknown) {
    const message = messageOf(thrown);
    super(`${node}, in ${handler} (event #${event}): ${message}${cureFor(message)}`, {
      cause: thrown,
    });
    this.node = node;
    this.event = event;
    this.handler = handler;
  }
}

/** V8's messages for a `#private` field or method that an object lacks. */
const LOST_PRIVATE_MEMBER = /private member #|must be an instance of class /;

/** A fork copies nodes with their fields, and JavaScript keeps `#private` fields from every copy. */
function cureFor(message: string): string {
  if (!LOST_PRIVATE_MEMBER.test(message)) return '';
  return '. A fork or an exploration copies nodes, and a copy loses its #private fields: declare them `private` instead';
}

/** A run reached its limit of events before its end. */
export class EventBudgetReached extends Error {
  override readonly name = 'EventBudgetReached';
  readonly events: number;

  constructor(events: number, atMs: number) {
    super(
      `the cluster has handled ${events} events by ${atMs} ms of virtual time, and is still running: ` +
        'does a node answer every answer, or set a timer that fires at once?',
    );
    this.events = events;
  }
}

/** The message of a thrown value. It can be any value, and reading it may throw again. */
export function messageOf(thrown: unknown): string {
  try {
    if (thrown !== null && typeof thrown === 'object' && 'message' in thrown) {
      return String(thrown.message);
    }
    const text = String(thrown);
    return `threw ${text === '[object Object]' ? JSON.stringify(thrown) : text}`;
  } catch {
    return 'threw something that cannot be shown';
  }
}
