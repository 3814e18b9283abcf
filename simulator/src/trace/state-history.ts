import type { Fault } from '../fault/fault.ts';
import type { NodeId } from '../node/names.ts';
import { applyPatch, type EncodedFields } from '../state/encoded.ts';
import type { TraceEvent, TraceParts } from './trace-parts.ts';

/** A node's fields. Null while it is down; undefined if the trace does not contain them. */
export type NodeState = EncodedFields | null | undefined;
/** The state of every node, by name. */
export type ClusterState = ReadonlyMap<NodeId, NodeState>;

/** Finds the fault that an event begins or ends. */
interface FaultLookup {
  faultOf(event: TraceEvent): Fault | undefined;
}

/** The trace as `StateHistory` reads it. */
interface IndexedTrace extends TraceParts, FaultLookup {
  positionOf(n: number): number;
}

/** The size of a block of cached states. Within a block, steps back take no time. */
const BLOCK = 256;

/**
 * The state of the cluster after any event, computed from the last keyframe and the changes since.
 *
 * If events are missing or a change does not fit, a node's state is unknown until the next keyframe or
 * start. A guess would look like a fact.
 */
export class StateHistory {
  readonly #trace: IndexedTrace;
  readonly #keyframeByPosition = new Map<number, ClusterState>();
  readonly #initial: ClusterState;
  readonly #blocks = new Map<number, ClusterState[]>();
  /** Whether the trace contains the nodes' states. */
  readonly #isRecorded: boolean;

  constructor(trace: IndexedTrace) {
    this.#trace = trace;
    this.#isRecorded =
      trace.keyframes.length > 0 || trace.events.some((event) => event.state !== undefined);
    // Only events from another tool's log have `words`. Such a log does not record starts, so its nodes count as up,
    // with unknown fields.
    const isForeign = trace.events[0]?.words !== undefined;
    const before = isForeign ? undefined : null;
    this.#initial = new Map(trace.header.nodes.map(({ id }) => [id, before]));
    for (const { keyframe, state } of trace.keyframes) {
      const position = trace.positionOf(keyframe);
      const isThere = trace.events[position]?.n === keyframe;
      if (isThere) this.#keyframeByPosition.set(position, new Map(Object.entries(state)));
    }
  }

  /** The state after the event at a position. -1 is the state before the first event. */
  at(position: number): ClusterState {
    if (position < 0) return this.#initial;
    const first = position - (position % BLOCK);
    const block = this.#block(first);
    while (block.length <= position - first) {
      const at = first + block.length;
      block.push(this.#stateAfter(at, block.at(-1) ?? this.#stateBefore(first)));
    }
    return block[position - first] ?? this.#initial;
  }

  #block(first: number): ClusterState[] {
    const known = this.#blocks.get(first);
    if (known !== undefined) return known;
    // Two blocks are kept, so that a reader can move back and forth across their border.
    for (const old of [...this.#blocks.keys()].slice(0, -1)) this.#blocks.delete(old);
    const block: ClusterState[] = [];
    this.#blocks.set(first, block);
    return block;
  }

  /** The state before a block, computed from the nearest keyframe or from the beginning. */
  #stateBefore(first: number): ClusterState {
    let from = first - 1;
    while (from >= 0 && !this.#keyframeByPosition.has(from)) from -= 1;
    // One copy for all events: a large cluster has thousands of them between two keyframes.
    let state = new Map(this.#keyframeByPosition.get(from) ?? this.#initial);
    for (let at = from + 1; at < first; at++) {
      const event = this.#trace.events[at];
      if (event === undefined) break;
      if (this.#followsGap(at)) state = unknown(state);
      const after = this.#nodeAfter(event, state.get(event.node));
      if (after !== state.get(event.node)) state.set(event.node, after);
    }
    return state;
  }

  #stateAfter(at: number, before: ClusterState): ClusterState {
    const keyframe = this.#keyframeByPosition.get(at);
    if (keyframe !== undefined) return keyframe;
    const event = this.#trace.events[at];
    if (event === undefined) return before;
    const known = this.#followsGap(at) ? unknown(before) : before;
    const state = this.#nodeAfter(event, known.get(event.node));
    if (state === known.get(event.node)) return known;
    return new Map(known).set(event.node, state);
  }

  #followsGap(at: number): boolean {
    const { events } = this.#trace;
    return events[at]?.n !== (events[at - 1]?.n ?? 0) + 1;
  }

  #nodeAfter(event: TraceEvent, before: NodeState): NodeState {
    if (isCrash(event, this.#trace)) return null;
    const from = event.kind === 'start' ? {} : before;
    if (event.kind === 'start' && !this.#isRecorded) return undefined;
    if (event.state === undefined) return from;
    if (from === undefined || from === null) return undefined;
    try {
      return applyPatch(from, event.state);
    } catch {
      return undefined;
    }
  }
}

/** Whether the node is down after this event. */
export function isCrash(event: TraceEvent, trace: FaultLookup): boolean {
  if (event.crashedAfter !== undefined || event.stopped !== undefined) return true;
  if (event.kind !== 'fault' || event.phase !== 'begin') return false;
  const fault = trace.faultOf(event);
  return fault?.kind === 'crash' && (fault.afterEffects ?? fault.afterWrite) === undefined;
}

function unknown(state: ClusterState): Map<NodeId, NodeState> {
  return new Map([...state.keys()].map((id) => [id, undefined]));
}
