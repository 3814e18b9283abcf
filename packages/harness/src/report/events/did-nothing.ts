import type { Trace, TraceEvent } from '@netsplit/simulator';
import { MOST_EVENTS_WITH_STATE } from '../recording/record.ts';

/** Whether a handler ran to its end, changed no field and had no effect. False if the trace cannot show that. */
export function didNothing(event: TraceEvent, trace: Trace): boolean {
  return hasStates(event, trace) && (event.state ?? []).length === 0 && hadNoEffect(event);
}

/** Whether a handler ran to its end and had no effect. It may have changed fields. */
export function hadNoEffect({ crashedAfter, stopped, effects }: TraceEvent): boolean {
  return (
    (crashedAfter ?? stopped) === undefined &&
    effects.every((effect) => effect.do === 'log' || effect.do === 'note')
  );
}

/** Trace → the number of its last event with a recorded change. */
const lastChanges = new WeakMap<Trace, number>();

/** Whether the changes of fields were recorded for an event. A long run has them for all events, for its early ones, or for none. */
export function hasStates({ n }: TraceEvent, trace: Trace): boolean {
  if (trace.events.length <= MOST_EVENTS_WITH_STATE || trace.keyframes.length > 0) return true;
  const lastChange = lastChanges.get(trace) ?? trace.events.findLast(({ state }) => state)?.n ?? 0;
  lastChanges.set(trace, lastChange);
  return n <= lastChange;
}
