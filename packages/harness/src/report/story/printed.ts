import type { Trace, TraceEvent } from '@netsplit/simulator';

/** A line that a node's code printed with `console.log`. */
export interface PrintedLine {
  /** The event whose handler printed it. */
  readonly n: number;
  readonly node: string;
  readonly text: string;
}

/** The lines that an event's handler printed with `console`, in order. */
export function printedBy({ n, node, effects }: TraceEvent): readonly PrintedLine[] {
  return effects.flatMap((effect) => (effect.do === 'log' ? [{ n, node, text: effect.text }] : []));
}

/** The lines that all nodes printed up to an event. */
export function printedIn(trace: Trace, end = Infinity): readonly PrintedLine[] {
  return trace.events.filter(({ n }) => n <= end).flatMap(printedBy);
}
