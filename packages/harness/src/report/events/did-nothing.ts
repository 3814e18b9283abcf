import type { Trace, TraceEvent } from '@netsplit/simulator';
import { MOST_EVENTS_WITH_STATE } from '../recording/record.ts';

/** Whether a handler ran to its end, changed no field and had no effect. False if the trace cannot show that. */
export function didNothing(event: TraceEvent, trace: Trace): boolean {
  // A long run that is recorded with states has keyframes.
  const hasStates = trace.events.length <= MOST_EVENTS_WITH_STATE || trace.keyframes.length > 0;
  return (
    hasStates &&
    (event.crashedAfter ?? event.stopped) === undefined &&
    (event.state ?? []).length === 0 &&
    event.effects.every((effect) => effect.do === 'log' || effect.do === 'note')
  );
}
