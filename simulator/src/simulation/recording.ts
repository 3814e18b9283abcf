import type { PendingEvent } from '../event/pending-event.ts';
import type { Fault } from '../fault/fault.ts';
import type { NetworkConditions } from '../network/conditions.ts';
import type { NodeId } from '../node/names.ts';
import { diff } from '../state/diff.ts';
import type { Encoded } from '../state/encode.ts';
import type { Patch } from '../state/patch.ts';
import { TrackedFields } from '../state/tracked-fields.ts';
import { EventLine } from '../trace/event-line.ts';
import { SIMULATOR_REVISION } from '../trace/revision.ts';
import type { TraceWriter } from '../trace/writer.ts';
import type { DiskRecord, KernelApi } from './kernel-api.ts';

/** The interval of keyframes, in events. Readers seek to a keyframe first. */
const KEYFRAME_EVERY = 256;
/** A keyframe has the states of all nodes. So the interval grows by `KEYFRAME_EVERY` with every so many nodes. */
const NODES_PER_INTERVAL = 128;

type Fields = Readonly<Record<string, Encoded>>;

export interface RecordedCluster {
  readonly seed: string;
  readonly nodes: readonly {
    readonly id: NodeId;
    readonly role?: string;
    readonly clock?: object;
  }[];
  readonly network: NetworkConditions;
}

/** Writes a run's trace: one line per event, with its effects and state changes. */
export class Recording {
  readonly #writer: TraceWriter;
  readonly #cluster: RecordedCluster;
  readonly #keyframeEvery: number;
  readonly #plan: Fault[] = [];
  readonly #states = new Map<NodeId, TrackedFields>();
  #isBegun = false;
  /** The trace has its end: what happens after it is not recorded. */
  #isOver = false;
  #line = new EventLine();

  constructor(writer: TraceWriter, cluster: RecordedCluster) {
    this.#writer = writer;
    this.#cluster = cluster;
    this.#keyframeEvery = KEYFRAME_EVERY * Math.ceil(cluster.nodes.length / NODES_PER_INTERVAL);
  }

  /** A fault was planned. Before the first event, it belongs to the header's plan. */
  planned(fault: Fault): void {
    if (!this.#isBegun) this.#plan.push(fault);
  }

  begin(kernel: KernelApi, event: PendingEvent): void {
    if (!this.#isBegun) this.#header();
    const node = kernel.nodes[event.node];
    const line = new EventLine();
    line.number = kernel.number;
    line.atUs = kernel.nowUs;
    line.node = node?.id ?? '';
    line.what = whatOf(kernel, event);
    line.cause = event.cause;
    line.index = event.index;
    this.#line = line;
    if (node?.clock !== undefined) this.#add('local', node.clock.at(kernel.nowUs));
    if (event.arrivedUs !== -1) this.#add('arrived', event.arrivedUs);
    if (event.kind === 'fault-begin' && (event.fault?.index ?? 0) >= this.#plan.length) {
      this.#add('record', event.fault?.fault);
    }
  }

  /** An effect of the present event. Fields that are undefined are left out. */
  effect(effect: object): void {
    const line = this.#line;
    if (line.effects === undefined) line.effects = [effect];
    else line.effects.push(effect);
  }

  /** The effect of the event on the node's disk. */
  disk(record: DiskRecord): void {
    this.#add('disk', record);
  }

  /** The node stopped at this uncaught disk error. */
  stopped(why: string): void {
    this.#add('stopped', why);
  }

  struck(afterEffects: number): void {
    this.#add('crashedAfter', afterEffects);
  }

  /** @throws {StateError} if the node's fields are not plain data */
  finish(kernel: KernelApi): void {
    if (this.#isOver) return;
    const line = this.#line;
    const node = this.#writer.withState ? kernel.nodeByName.get(line.node) : undefined;
    if (node !== undefined) {
      if (node.hosted === undefined) this.#states.delete(node.id);
      else {
        const patch = this.#changesOf(node.id, node.hosted.fields);
        if (patch.length > 0) line.state = patch;
      }
    }
    this.#writer.event(line);
    if (this.#writer.withState && kernel.number % this.#keyframeEvery === 0) this.#keyframe(kernel);
  }

  /** The run ended. With `error`, it ended in the handler of the present event. */
  end(kernel: KernelApi, reason: string, error?: string): void {
    if (this.#isOver) return;
    this.#isOver = true;
    if (!this.#isBegun) this.#header();
    if (error !== undefined) {
      this.#line.error = error;
      this.#writer.event(this.#line);
    }
    const operations = kernel.clients.untraced();
    this.#writer.line({
      end: kernel.number,
      t: kernel.nowUs,
      fingerprint: kernel.fingerprint.toString(),
      reason,
      ...(operations.length > 0 ? { operations } : {}),
    });
    this.#writer.close();
  }

  /** The run ended because the present event's handler was stopped. Its effects depend on real time, and are left out. */
  endInHandler(kernel: KernelApi, reason: string): void {
    this.#line.effects = undefined;
    this.end(kernel, reason, 'it did not return');
  }

  #add(name: string, value: unknown): void {
    (this.#line.rare ??= {})[name] = value;
  }

  #changesOf(node: NodeId, fields: Readonly<Record<string, unknown>>): Patch {
    const known = this.#states.get(node);
    if (known !== undefined) return known.update(fields);
    const tracked = new TrackedFields(fields);
    this.#states.set(node, tracked);
    return diff({}, tracked.encoded);
  }

  #header(): void {
    this.#isBegun = true;
    const { nodes, ...rest } = this.#cluster;
    this.#writer.line({
      netsplitTrace: 1,
      ...this.#writer.about,
      nodes: nodes.map(({ id, role, clock }) => ({
        id,
        ...(role === undefined ? {} : { role }),
        ...(clock === undefined ? {} : { clock }),
      })),
      ...rest,
      faults: this.#plan,
      revision: SIMULATOR_REVISION,
    });
  }

  #keyframe(kernel: KernelApi): void {
    const state: Record<string, Fields | null> = {};
    for (const { id } of kernel.nodes) state[id] = this.#states.get(id)?.encoded ?? null;
    this.#writer.line({ keyframe: kernel.number, state });
  }
}

/** An event's kind and its details. A message's body is omitted, because the trace has it at the send. */
function whatOf(kernel: KernelApi, event: PendingEvent): EventLine['what'] {
  const { dropped: why } = kernel;
  const { kind, name } = event;
  switch (kind) {
    case 'message': {
      const from = kernel.nameAt(event.from);
      const again = event.byHand === 'repeat';
      if (why !== undefined) return { kind: 'drop', from, why, ...(again && { again }) };
      return again ? { kind, from, again } : from;
    }
    case 'request': {
      const author = kernel.clients.authorOf(name);
      return why === undefined
        ? { kind, id: name, request: event.body, ...author }
        : { kind: 'drop', request: name, why, ...author };
    }
    case 'start':
      return { kind, incarnation: kernel.nodes[event.node]?.incarnation ?? 0 };
    case 'timer':
      return { kind, timer: name };
    case 'timeout':
      return { kind, request: name, ...kernel.clients.authorOf(name) };
    case 'sync':
      return { kind };
    case 'fault-begin':
      return { kind: 'fault', fault: event.fault?.index, phase: 'begin' };
    case 'fault-end':
      return { kind: 'fault', fault: event.fault?.index, phase: 'end' };
  }
}
