import type { PendingEvent, PendingKind } from '../event/pending-event.ts';
import type { Fault } from '../fault/fault.ts';
import type { Network } from '../network/network.ts';
import type { NodeContext } from '../node/context.ts';
import type { NodeId, RequestId } from '../node/names.ts';
import type { CompiledDistribution } from '../random/distribution.ts';
import type { Scheduler } from '../scheduler/scheduler.ts';
import type { RecordedEvent, UntracedOperation } from '../trace/schema.ts';
import type { ValueCodec } from '../value/codec.ts';
import type { Act, DropReason } from './act.ts';
import type { ClusterNode } from './cluster-node.ts';
import type { Fingerprint } from './fingerprint.ts';

/**
 * The kernel as its own parts use it. `kernel.ts` imports these parts, so they depend on this interface
 * instead.
 */
export interface KernelApi {
  readonly seed: string;
  readonly nodes: readonly ClusterNode[];
  readonly nodeByName: ReadonlyMap<NodeId, ClusterNode>;
  /** The context of each node, by index. */
  readonly contexts: readonly NodeContext[];
  readonly network: Network;
  readonly scheduler: Scheduler;
  readonly codec: ValueCodec;
  readonly syncDelay: CompiledDistribution;
  readonly fingerprint: Fingerprint;
  readonly recording: Recorder | undefined;
  readonly faults: Faults;
  readonly clients: ClientEvents;
  readonly requests: ReadonlyMap<RequestId, OpenRequest>;
  readonly held: { release(kernel: KernelApi): void };

  readonly nowUs: number;
  readonly nowMs: number;
  /** The number of the present event. */
  readonly number: number;
  /** The event that is being handled. */
  readonly current: PendingEvent | undefined;
  /** Why `current`, a message or a request, does not arrive. Undefined if it does. */
  readonly dropped: DropReason | undefined;
  /** The node whose handler is running. Only its effects are allowed. */
  active: ClusterNode | undefined;
  /** The acts of the present event. Undefined without an observer. */
  readonly acts: Act[] | undefined;

  /** The name of the node at an index. Empty for -1, the cluster. */
  nameAt(index: number): NodeId;
  /** A new pending event caused by the present event. */
  consequence(kind: PendingKind, atUs: number, node: number): PendingEvent;
  /** A new pending event from outside: a start, a request or a fault. */
  fromOutside(kind: PendingKind, atUs: number, node: number): PendingEvent;
  /** A new pending event, caused by the present event if there is one, else from outside. */
  pendingNow(kind: PendingKind, atUs: number, node: number): PendingEvent;
  /** Sends a client's request to a node. `body` must be the kernel's own copy. */
  ask(node: ClusterNode, body: unknown, atUs: number): PendingEvent;
  /** The client's request of an event of kind `request`. */
  requestOf(event: PendingEvent): OpenRequest;
  /** Cancels an event, in the scheduler or wherever it waits. */
  kill(event: PendingEvent): void;
  /** The `order` of the next event. */
  nextOrder(): number;
}

/** A client's request. */
export interface OpenRequest {
  readonly node: number;
  received: boolean;
  answered: boolean;
}

/** The effect of one event on a disk, for the trace. */
export type DiskRecord = NonNullable<RecordedEvent['disk']>;

interface Recorder {
  planned(fault: Fault): void;
  disk(record: DiskRecord): void;
  stopped(why: string): void;
  struck(afterEffects: number): void;
}

interface Faults {
  begin(event: PendingEvent): void;
  end(event: PendingEvent): void;
  strikeIfDue(node: ClusterNode): void;
  stop(node: ClusterNode, thrown: unknown): void;
}

interface ClientEvents {
  untraced(): UntracedOperation[];
  timedOut(event: PendingEvent): void;
  refused(request: RequestId): void;
  authorOf(request: RequestId): { readonly client: string; readonly operation: string } | undefined;
}
