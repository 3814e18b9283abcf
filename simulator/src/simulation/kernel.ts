import { toMilliseconds } from '../clock/virtual-time.ts';
import { PendingEvent, type PendingKind } from '../event/pending-event.ts';
import type { Network } from '../network/network.ts';
import type { NodeContext } from '../node/context.ts';
import type { NodeId, RequestId } from '../node/names.ts';
import type { CompiledDistribution } from '../random/distribution.ts';
import type { Scheduler } from '../scheduler/scheduler.ts';
import { nextCheck, sampleState } from '../state/sampling.ts';
import { StateError } from '../state/state-error.ts';
import type { ValueCodec } from '../value/codec.ts';
import type { Act, DropReason } from './act.ts';
import { Clients } from './clients.ts';
import { forkNode, type ClusterNode } from './cluster-node.ts';
import { EventBudgetReached, NodeError } from './errors.ts';
import { FaultInjector } from './fault-injector.ts';
import { eventCode, Fingerprint } from './fingerprint.ts';
import { handlerOf } from './handling.ts';
import type { KernelApi, OpenRequest } from './kernel-api.ts';
import { HeldMessages } from './held-messages.ts';
import { PeerLists } from './peer-lists.ts';
import type { Recording } from './recording.ts';

export interface KernelParts {
  readonly seed: string;
  readonly nodes: readonly ClusterNode[];
  readonly network: Network;
  readonly scheduler: Scheduler;
  readonly codec: ValueCodec;
  readonly syncDelay: CompiledDistribution;
  readonly observe: ((act: Act) => void) | undefined;
  readonly recording: Recording | undefined;
}

/**
 * The state of a run, and its step: take an event, handle it, commit.
 *
 * Internal: `Simulation` is the public API. Nodes act on the kernel only through effects, while their
 * handler runs.
 */
export class Kernel implements KernelApi {
  seed: string;
  readonly nodes: readonly ClusterNode[];
  readonly nodeByName = new Map<NodeId, ClusterNode>();
  readonly peers: PeerLists;
  readonly names: readonly NodeId[];
  readonly network: Network;
  readonly scheduler: Scheduler;
  readonly codec: ValueCodec;
  readonly syncDelay: CompiledDistribution;
  readonly recording: Recording | undefined;
  fingerprint = new Fingerprint();
  readonly requests = new Map<RequestId, OpenRequest>();
  faults: FaultInjector;
  clients: Clients;

  /** The context of each node, by index. Set after the constructor. */
  contexts: readonly NodeContext[] = [];
  nowUs = 0;
  /** The number of events taken so far, which is the number of the present event. */
  number = 0;
  /** The event that is being handled. */
  current: PendingEvent | undefined;
  /** Why `current`, a message or a request, does not arrive. Undefined if it does. */
  dropped: DropReason | undefined;
  held = new HeldMessages();
  /** The node whose handler is running. Only its effects are allowed. */
  active: ClusterNode | undefined;
  /** The acts of the present event. Undefined without an observer. */
  readonly acts: Act[] | undefined;

  readonly #observe: ((act: Act) => void) | undefined;
  #order = 0;
  #outsideIndex = 0;
  #index = 0;

  constructor(parts: KernelParts) {
    this.seed = parts.seed;
    this.nodes = parts.nodes;
    this.network = parts.network;
    this.scheduler = parts.scheduler;
    this.codec = parts.codec;
    this.syncDelay = parts.syncDelay;
    this.recording = parts.recording;
    this.#observe = parts.observe;
    this.acts = parts.observe === undefined ? undefined : [];
    this.faults = new FaultInjector(this);
    this.clients = new Clients(this);
    this.peers = new PeerLists(parts.nodes);
    for (const node of parts.nodes) this.nodeByName.set(node.id, node);
    this.names = parts.nodes.map(({ id }) => id);
  }

  /**
   * An independent copy with the same future. Node instances, disks and message bodies are shared until
   * one side changes them.
   */
  fork(scheduler: Scheduler, observe: ((act: Act) => void) | undefined): Kernel {
    const copies = new Map<PendingEvent, PendingEvent>();
    const copyOf = (event: PendingEvent): PendingEvent => {
      let copy = copies.get(event);
      if (copy === undefined) {
        // Both simulations deliver this body, so each delivery must copy it.
        if (event.body !== undefined) event.shared = true;
        copy = event.fork();
        copies.set(event, copy);
      }
      return copy;
    };
    const { seed, codec, syncDelay } = this;
    const fork = new Kernel({
      seed,
      nodes: this.nodes.map((node) => forkNode(node, copyOf)),
      network: this.network.fork(),
      scheduler,
      codec,
      syncDelay,
      observe,
      recording: undefined,
    });
    for (const event of this.scheduler.pending()) scheduler.add(copyOf(event));
    fork.faults = this.faults.fork(fork);
    fork.clients = this.clients.fork(fork, copyOf);
    fork.fingerprint = this.fingerprint.fork();
    for (const [id, request] of this.requests) fork.requests.set(id, { ...request });
    fork.nowUs = this.nowUs;
    fork.number = this.number;
    fork.#order = this.#order;
    fork.#outsideIndex = this.#outsideIndex;
    fork.held = this.held.fork(copyOf);
    return fork;
  }

  /** Draws all later random numbers from another seed. */
  reseed(seed: string): void {
    this.seed = seed;
    this.network.reseed(seed);
    for (const node of this.nodes) {
      node.randomKey = undefined;
      node.randomCount = 0;
      node.gate?.reseed();
    }
  }

  get nowMs(): number {
    return toMilliseconds(this.nowUs);
  }

  /** The name of the node at an index. Empty for -1, the cluster. */
  nameAt(index: number): NodeId {
    return this.nodes[index]?.id ?? '';
  }

  /** A new pending event caused by the present event. */
  consequence(kind: PendingKind, atUs: number, node: number): PendingEvent {
    return new PendingEvent(atUs, this.#order++, kind, this.number, this.#index++, node);
  }

  /** A new pending event from outside: a start, a request or a fault. */
  fromOutside(kind: PendingKind, atUs: number, node: number): PendingEvent {
    return new PendingEvent(atUs, this.#order++, kind, 0, this.#outsideIndex++, node);
  }

  /** A new pending event, caused by the present event if there is one, else from outside. */
  pendingNow(kind: PendingKind, atUs: number, node: number): PendingEvent {
    return this.current === undefined
      ? this.fromOutside(kind, atUs, node)
      : this.consequence(kind, atUs, node);
  }

  /** Sends a client's request to a node. `body` must be the kernel's own copy. */
  ask(node: ClusterNode, body: unknown, atUs: number): PendingEvent {
    const event = this.pendingNow('request', atUs, node.index);
    event.name = `r${this.requests.size + 1}`;
    event.body = body;
    // A retry may send the same body again.
    event.shared = true;
    this.requests.set(event.name, { node: node.index, received: false, answered: false });
    this.scheduler.add(event);
    return event;
  }

  /**
   * Takes the next event that is due by `untilUs`, and makes it the present one. Undefined if there is
   * none.
   *
   * @throws {EventBudgetReached} if `maxEvents` have happened and another one is due
   */
  take(untilUs: number, maxEvents: number): PendingEvent | undefined {
    let event: PendingEvent | undefined;
    for (;;) {
      event = this.scheduler.next(untilUs);
      if (event === undefined) return undefined;
      if (event.dead) continue;
      if (this.number >= maxEvents) {
        // The event stays pending, so the run remains as it was after its last event.
        this.scheduler.add(event);
        throw new EventBudgetReached(maxEvents, this.nowMs);
      }
      if (event.atUs > this.nowUs) this.nowUs = event.atUs;
      // The scheduler ran this event late, so it happens now.
      else event.atUs = this.nowUs;
      if (!this.#waits(event)) break;
    }
    this.number += 1;
    this.#index = 0;
    this.current = event;
    if (event.isQueued) {
      // Not before: a replay does not know when the event reached a node that made it wait.
      event.isQueued = false;
      this.network.dequeue(event.from, event.node);
    }
    if (event.byHand === 'repeat') this.#repeat(event);
    this.#mixTaken(event);
    this.recording?.begin(this, event);
    return event;
  }

  /** Ends the present event: writes its line of the trace, and tells the observer its acts. */
  commit(): void {
    const event = this.current;
    if (event === undefined) throw new Error('commit() without take(): nothing is being handled');
    const node = event.node === -1 ? undefined : this.nodes[event.node];
    if (node?.hosted !== undefined && node.handled >= node.checkDue) {
      this.#checkState(event, node);
    }
    try {
      this.recording?.finish(this);
    } catch (error) {
      if (node === undefined || !(error instanceof StateError)) throw error;
      throw new NodeError(node.id, this.number, handlerOf(event, node), error);
    }
    this.current = undefined;
    if (node?.gate !== undefined) {
      node.gate.proceed(this);
      if (node.gate.isIdle) node.gate = undefined;
    }
    if (this.acts !== undefined && this.acts.length > 0) {
      const acts = this.acts.splice(0);
      for (const act of acts) this.#observe?.(act);
    }
  }

  /** @throws {NodeError} if a field of the node is not plain data */
  #checkState(event: PendingEvent, node: ClusterNode): void {
    try {
      const { hosted, handled } = node;
      if (hosted === undefined) return;
      node.checkDue =
        hosted.checkState === undefined
          ? sampleState(hosted.fields, handled)
          : nextCheck(hosted.checkState(), handled);
    } catch (error) {
      throw new NodeError(node.id, this.number, handlerOf(event, node), error);
    }
  }

  /** Whether an event that is due has to wait. If not, `dropped` says whether it arrives. */
  #waits(event: PendingEvent): boolean {
    this.dropped = undefined;
    if (event.node === -1) return false;
    const isMessage = event.kind === 'message';
    if (isMessage && event.arrivedUs === -1) {
      const link = this.network.link(event.from, event.node);
      if (event.byHand === 'drop') this.dropped = 'hand';
      else if (link.cut) this.dropped = 'cut';
      else if (link.held) return this.held.hold(event);
    }
    const node = this.nodes[event.node] as ClusterNode;
    if (this.dropped !== undefined || isFault(event)) return false;
    if (node.hosted === undefined && (isMessage || event.kind === 'request')) {
      this.dropped = 'down';
      return false;
    }
    if (node.gate?.keeps(event, this.nowUs) === true) {
      if (event.arrivedUs === -1) event.arrivedUs = this.nowUs;
      node.gate.proceed(this);
      return true;
    }
    if (node.barrier === undefined || node.barrier.done === event) return false;
    if (event.arrivedUs === -1) event.arrivedUs = this.nowUs;
    event.isParked = true;
    node.barrier.events.push(event);
    // The event has left the gate. The next one there may be the end of this sync, so it must not wait.
    node.gate?.proceed(this);
    return true;
  }

  /** Adds a second delivery of the message, as the first consequence of its arrival. */
  #repeat(event: PendingEvent): void {
    event.shared = true;
    const { atUs, node, from, body } = event;
    const again = this.consequence('message', atUs, node);
    this.scheduler.add(Object.assign(again, { from, body, shared: true }));
  }

  /** The client's request of an event of kind `request`. */
  requestOf(event: PendingEvent): OpenRequest {
    return this.requests.get(event.name) as OpenRequest;
  }

  /** Cancels an event, in the scheduler or wherever it waits. */
  kill(event: PendingEvent): void {
    if (event.isParked) event.dead = true;
    else this.scheduler.kill(event);
    this.nodes[event.node]?.gate?.forget(event);
  }

  nextOrder(): number {
    return this.#order++;
  }

  #mixTaken(event: PendingEvent): void {
    const what = (event.node << 4) | eventCode(event, this.dropped);
    this.fingerprint.mixEvent(this.number, what, event.atUs, event.cause, event.index);
  }
}

function isFault(event: PendingEvent): boolean {
  return event.kind === 'fault-begin' || event.kind === 'fault-end';
}
