// Runs a node's code. This module and `node.ts` are bundled with the code under test and may run
// outside the kernel's realm. They import only the copying of plain data from the kernel.

import type { NodeContext } from './context.ts';
import type { NodeId, RequestId, TimerName } from './names.ts';
import { copyInstance } from '../state/copy.ts';
import { enter, expectNoPromise, present, type Node } from './node.ts';

export type { Effects, EffectRecord, Foresight, NodeContext } from './context.ts';
export { present };
export { perform } from './context.ts';
// A host in another process needs these checks without the kernel.
export {
  answeredAlready,
  EffectRefused,
  expectDiskKey,
  expectOutputKind,
  expectTimer,
  neverAsked,
  notNow,
  unknownReceiver,
} from './effect-checks.ts';
export { encodeFields } from '../state/encode.ts';
export { checkFields } from '../state/plain.ts';
export { nextCheck } from '../state/sampling.ts';

/**
 * A running node. Events go in through these methods; effects come out through its {@link NodeContext}.
 */
export interface HostedNode {
  /** Calls `onStart`. Like the methods below, it throws whatever the node's code throws. */
  start(): void;
  /** Delivers a message. The node owns this copy and may change it. */
  message(from: NodeId, message: unknown): void;
  /** Fires a timer, which is no longer set. */
  timer(name: TimerName): void;
  /** Delivers a client's request. The node answers with `respond(id, …)`, now or later. */
  request(id: RequestId, request: unknown): void;
  /** The node's own fields, live. Read them, but keep no reference. */
  readonly fields: Readonly<Record<string, unknown>>;
  /**
   * An independent copy of the node that acts through `context`. A fork of a simulation runs it.
   *
   * @throws {StateError} if a field is no plain data
   */
  copy(context: NodeContext): HostedNode;
  /**
   * Tells a node in another process which event comes next, so that it can start to work. Its handler
   * is called later, and then performs the effects. See `Simulation.runTogether`.
   */
  prepare?(event: ComingEvent): void;
  /**
   * Checks that the node's fields are plain data, in the process where the node runs.
   *
   * @returns the number of values in them
   * @throws {StateError}
   */
  checkState?(): number;
  /** A jump of the clock does not move this node's timers. */
  readonly hasMonotonicTimers?: boolean;
  /** The node is no longer needed. Its host may free it. */
  release?(): void;
}

/** The next event of a node. */
export interface ComingEvent {
  readonly kind: 'message' | 'timer' | 'request';
  /** The sender of a message; otherwise empty. */
  readonly from: NodeId;
  /** The name of a timer or request; otherwise empty. */
  readonly name: string;
  readonly body: unknown;
}

/** Makes a node: at its first start, and a new instance after every restart. */
export type NodeFactory = (context: NodeContext) => HostedNode;

/** A node class, as a lab's code exports it. */
export type NodeClass = new () => Node<never, never, never, never>;

/** Wraps a context before a node sees it. */
type Adopt = (context: NodeContext) => NodeContext;

/**
 * Creates and hosts an instance of `NodeClass`, in the realm of this module.
 *
 * @param adopt wraps each context before the node, or a copy of it, sees it. Default: the context
 * itself
 * @throws errors of the class's constructor and field initialisers
 */
export function hostNode(
  NodeClass: NodeClass,
  context: NodeContext,
  adopt: Adopt = (own) => own,
): HostedNode {
  return new HostedInstance(new NodeClass(), adopt(context), adopt);
}

/** An instance whose context is current only while one of its handlers runs. */
class HostedInstance implements HostedNode {
  readonly #node: Node<unknown, unknown, never, never>;
  readonly #context: NodeContext;
  readonly #adopt: Adopt;

  constructor(node: Node<unknown, unknown, never, never>, context: NodeContext, adopt: Adopt) {
    this.#node = node;
    this.#context = context;
    this.#adopt = adopt;
  }

  copy(context: NodeContext): HostedNode {
    return new HostedInstance(copyInstance(this.#node), this.#adopt(context), this.#adopt);
  }

  get fields(): Readonly<Record<string, unknown>> {
    return this.#node as unknown as Record<string, unknown>;
  }

  start(): void {
    enter(this.#context);
    try {
      expectNoPromise(this.#node.onStart());
    } finally {
      enter(undefined);
    }
  }

  message(from: NodeId, message: unknown): void {
    enter(this.#context);
    try {
      expectNoPromise(this.#node.onMessage(from, message));
    } finally {
      enter(undefined);
    }
  }

  timer(name: TimerName): void {
    enter(this.#context);
    try {
      expectNoPromise(this.#node.onTimer(name));
    } finally {
      enter(undefined);
    }
  }

  request(id: RequestId, request: unknown): void {
    enter(this.#context);
    try {
      expectNoPromise(this.#node.onRequest(id, request));
    } finally {
      enter(undefined);
    }
  }
}
