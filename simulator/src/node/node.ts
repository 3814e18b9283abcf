import { STATELESS } from '../state/instance.ts';
import type { NodeContext } from './context.ts';
import { Disk } from './disk.ts';
import type { NodeId, RequestId, TimerName } from './names.ts';
import { Random } from './random.ts';

/**
 * The context of the running handler. Nodes keep no reference to it, so their fields hold only their
 * own state, and calls outside a handler fail.
 */
let current: NodeContext | undefined;

/** Sets the context while a handler runs; `undefined` ends it. For hosts only. */
export function enter(context: NodeContext | undefined): void {
  current = context;
}

/** The context of the running handler. Undefined between handlers. For hosts only. */
export function present(): NodeContext | undefined {
  return current;
}

/** Throws if a handler returned a promise. */
export function expectNoPromise(returned: unknown): void {
  if (
    returned !== undefined &&
    returned !== null &&
    typeof (returned as PromiseLike<unknown>).then === 'function'
  ) {
    // An unhandled rejection would end this process.
    (returned as PromiseLike<unknown>).then(undefined, () => {});
    throw new TypeError(
      'the handler returned a promise: a handler is synchronous and cannot wait. Send a message or ' +
        'set a timer now, and go on in onMessage or onTimer',
    );
  }
}

function context(): NodeContext {
  if (current === undefined) {
    throw new Error(
      'a node can act only inside onStart, onMessage, onTimer or onRequest, while the handler runs: ' +
        'not in a field, the constructor, or a callback that runs later. The same holds for reading ' +
        'this.id and this.peers: set a field that needs them in onStart',
    );
  }
  return current;
}

// Both act for the node whose handler runs, so a helper object may keep them in a field.
class NodeRandom extends Random {
  [STATELESS](): void {}
}

class NodeDisk extends Disk {
  [STATELESS](): void {}
}

const random = new NodeRandom(() => context().draw());
const disk = new NodeDisk(context);

/**
 * A node: a deterministic event handler. Its state is its own fields.
 *
 * Fields hold plain data: primitives, arrays, objects, `Map`, `Set`, typed arrays, bigint, and
 * instances of your own classes. A handler takes no virtual time. Messages that it sends arrive
 * later, or never.
 *
 * @example
 * class Echo extends Node<{ kind: 'echo'; text: string }> {
 *   heard = 0;
 *   override onMessage(from: NodeId, message: { kind: 'echo'; text: string }): void {
 *     this.heard += 1;
 *     this.send(from, message);
 *   }
 * }
 */
export abstract class Node<Message, Request = never, Response = never, Outputs = object> {
  /** This node's name. */
  get id(): NodeId {
    return context().id;
  }

  /** The names of all other nodes of the cluster, in the cluster's order. */
  get peers(): readonly NodeId[] {
    return context().peers;
  }

  /** This node's random numbers. Use no others. */
  get random(): Random {
    return random;
  }

  /** This node's disk, which survives a restart. */
  get disk(): Disk {
    return disk;
  }

  /** This node's own clock, in virtual milliseconds. Clocks of different nodes may differ. */
  now(): number {
    return context().now();
  }

  /** Sends a message. It is a JSON value and is copied now; later changes do not affect it. */
  send(to: NodeId, message: Message): void {
    context().send(to, message);
  }

  /** Sends a message to every peer. */
  broadcast(message: Message): void {
    context().broadcast(message);
  }

  /** Calls `onTimer(name)` once, `delayMs` from now; replaces a pending timer of that name. */
  setTimer(name: TimerName, delayMs: number): void {
    context().setTimer(name, delayMs);
  }

  /** Cancels a pending timer. Does nothing if there is none. */
  cancelTimer(name: TimerName): void {
    context().cancelTimer(name);
  }

  /** Answers a client's request. Only one answer is allowed. */
  respond(id: RequestId, response: Response): void {
    context().respond(id, response);
  }

  /** Publishes an output of a kind that the lab's contract names. */
  output<Kind extends keyof Outputs & string>(kind: Kind, data: Outputs[Kind]): void {
    context().output(kind, data);
  }

  /** Adds a note to the trace. */
  note(text: string): void {
    context().note(text);
  }

  /** The node starts, or restarts after a crash with only its disk. */
  onStart(): void {}

  /** A message arrived. It is a copy, so you may keep and change it. */
  onMessage(_from: NodeId, _message: Message): void {}

  /** A timer that this node set has fired. */
  onTimer(_name: TimerName): void {}

  /** A client sent a request. Answer with `respond(id, …)`, now or later. */
  onRequest(_id: RequestId, _request: Request): void {}
}
