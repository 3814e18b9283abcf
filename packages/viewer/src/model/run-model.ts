import type { Trace, TraceEvent } from '@netsplit/simulator/trace';
import { axisOf, type Axis, type AxisMode } from './axis.ts';
import { columnsOf, NONE, type Columns } from './columns.ts';
import { faultLineOf, type FaultStretch } from './fault-line.ts';
import { faultSpansOf, type FaultSpan } from './fault-spans.ts';
import { flightsOf, reachOf, type Flights } from './flights.ts';
import { operationsOf, type Operation } from './operations.ts';
import { ArmedTimers, timerSpansOf } from './timer-spans.ts';

export interface Lane {
  readonly node: string;
  readonly role: string | undefined;
}

/** A run's events on an axis. `reach` finds the messages in view: see {@link reachOf}. */
export interface Layout {
  readonly axis: Axis;
  readonly reach: Float64Array;
}

/** A run, with the data that all views of it need. */
export class RunModel {
  readonly trace: Trace;
  readonly lanes: readonly Lane[];
  readonly columns: Columns;
  readonly flights: Flights;
  readonly faults: readonly FaultSpan[];
  /** The same faults, as stretches that do not overlap. */
  readonly faultLine: readonly FaultStretch[];
  readonly timers: ArmedTimers;
  readonly operations: readonly Operation[];
  readonly #laneByNode: ReadonlyMap<string, number>;
  readonly #layouts = new Map<string, Layout>();
  #firstStarts: ReadonlyMap<string, number> | undefined;

  constructor(trace: Trace) {
    this.trace = trace;
    this.lanes = trace.header.nodes.map(({ id, role }) => ({ node: id, role }));
    this.#laneByNode = new Map(this.lanes.map(({ node }, index) => [node, index]));
    const laneOf = (node: string): number => this.laneOf(node);
    this.columns = columnsOf(trace, laneOf);
    this.flights = flightsOf(trace, this.columns, laneOf);
    this.faults = faultSpansOf(trace, this.columns, laneOf);
    this.faultLine = faultLineOf(
      this.faults,
      this.lanes.map(({ node }) => node),
      this.columns,
    );
    this.operations = operationsOf(trace, this.columns);
    this.timers = new ArmedTimers(timerSpansOf(trace, this.columns));
  }

  get count(): number {
    return this.columns.count;
  }

  laneOf(node: string): number {
    return this.#laneByNode.get(node) ?? NONE;
  }

  /** @param like the layout of another run: events that both runs share get the same places */
  layout(mode: AxisMode, like?: Layout): Layout {
    const key = like === undefined ? mode : `${mode} ${like.axis.ordinaryUs}`;
    const known = this.#layouts.get(key);
    if (known !== undefined) return known;
    const axis = axisOf(this.columns, mode, like?.axis.ordinaryUs);
    const layout = { axis, reach: reachOf(this.flights, axis) };
    this.#layouts.set(key, layout);
    return layout;
  }

  eventAt(position: number): TraceEvent | undefined {
    return this.trace.events[position];
  }

  /** Whether a node is down after event `n`. A node that has not started yet has no state either, but is not down. */
  isDown(node: string, n: number): boolean {
    if (this.trace.stateAt(n).get(node) !== null) return false;
    this.#firstStarts ??= firstStartsOf(this.trace, this.lanes.length);
    return (this.#firstStarts.get(node) ?? 0) <= n;
  }

  /** The position to open a run at: its first violation, the event whose handler failed, or its first event. */
  get opening(): number {
    const [violation] = this.violations;
    if (violation !== undefined) return violation;
    if (this.trace.events.at(-1)?.error !== undefined) return this.count - 1;
    return this.count === 0 ? NONE : 0;
  }

  /** The positions of the events that violated a property, in order. */
  get violations(): readonly number[] {
    const positions = this.trace.violations.map(({ n }) => this.trace.positionOf(n));
    return [...new Set(positions)].filter((at) => at !== NONE).toSorted((a, b) => a - b);
  }
}

/** Node → number of its first start. */
function firstStartsOf({ events }: Trace, nodes: number): ReadonlyMap<string, number> {
  const starts = new Map<string, number>();
  for (const event of events) {
    if (event.kind !== 'start' || event.incarnation !== 0) continue;
    starts.set(event.node, event.n);
    if (starts.size === nodes) break;
  }
  return starts;
}
