import type { TraceEvent } from '@netsplit/simulator';

/** Why a run stalled: the event in which a node should have acted, and what to do about it. */
export interface Stall {
  readonly at: TraceEvent;
  /** Other events that show the cause. */
  readonly events: readonly TraceEvent[];
  readonly conclusion: string;
  /** Default: the advice of the test. */
  readonly advice?: string;
  /** The events do not show what the code has to do: it did nothing at all, or a node waits for an unknown reason. */
  readonly needsGuide?: true;
}
