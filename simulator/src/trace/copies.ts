import type { Trace, TraceEvent } from './trace.ts';

/** For each trace: the numbers of the events whose first consequence has happened. */
const continued = new WeakMap<Trace, ReadonlySet<number>>();

/** Whether a delivery leaves a copy that matters. A random walk keeps a copy of most messages, and few arrive before it fails. */
export function leavesCopy(event: TraceEvent, trace: Trace): boolean {
  if (event.kind !== 'message' || event.again !== true) return false;
  if (trace.violations.length === 0) return true;
  let numbers = continued.get(trace);
  if (numbers === undefined) {
    numbers = new Set(trace.events.flatMap(({ cause: [n, index] }) => (index === 0 ? [n] : [])));
    continued.set(trace, numbers);
  }
  return numbers.has(event.n);
}
