import type { Fault } from '../fault/fault.ts';
import type { NodeId } from '../node/names.ts';
import { positionIn } from './position.ts';
import type { Keyframe, TraceEnd, TraceHeader, TraceViolation } from './schema.ts';
import { StateHistory, type ClusterState } from './state-history.ts';
import type { TraceEvent, TraceParts } from './trace-parts.ts';

export type { TraceEffect, TraceEvent, TraceParts } from './trace-parts.ts';

/** A recorded run. */
export class Trace implements TraceParts {
  readonly header: TraceHeader;
  readonly events: readonly TraceEvent[];
  readonly keyframes: readonly Keyframe[];
  readonly violations: readonly TraceViolation[];
  readonly end: TraceEnd | undefined;
  /** Faults by the index that events use: first the planned ones, then those injected later. */
  readonly faults: ReadonlyMap<number, Fault>;
  readonly #history: StateHistory;

  /** To read a trace file, use {@link readTrace}. This constructor is for readers of other formats. */
  constructor(parts: TraceParts) {
    this.header = parts.header;
    this.events = parts.events;
    this.keyframes = parts.keyframes;
    this.violations = parts.violations;
    this.end = parts.end;
    const faults = new Map<number, Fault>(parts.header.faults.entries());
    for (const event of parts.events) {
      if (event.kind === 'fault' && event.record !== undefined)
        faults.set(event.fault, event.record);
    }
    this.faults = faults;
    this.#history = new StateHistory(this);
  }

  /** The event with number `n`. Undefined if the trace does not have it. */
  eventAt(n: number): TraceEvent | undefined {
    const position = this.positionOf(n);
    return this.events[position]?.n === n ? this.events[position] : undefined;
  }

  /** The index in `events` of the last event with a number up to `n`. -1 before the first. */
  positionOf(n: number): number {
    return positionIn(this.events, n);
  }

  /** The fields of every node after event `n`. After 0, all nodes are down. */
  stateAt(n: number): ClusterState {
    return this.#history.at(this.positionOf(n));
  }

  /** The fault of an event of kind `fault`. */
  faultOf(event: TraceEvent): Fault | undefined {
    return event.kind === 'fault' ? this.faults.get(event.fault) : undefined;
  }

  /** Whether `name` is one of the cluster's nodes. */
  has(name: NodeId): boolean {
    return this.header.nodes.some(({ id }) => id === name);
  }
}
