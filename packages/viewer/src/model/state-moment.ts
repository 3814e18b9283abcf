import {
  interruptedBefore,
  stateBefore,
  type Trace,
  type TraceEvent,
} from '@netsplit/simulator/trace';

/** Names the moment of the states that are shown at an event. A trace lacks the changes of a handler that did not end. */
export function stateMoment(event: TraceEvent, trace: Trace): string {
  if (event.error !== undefined) return `before #${event.n}, whose handler failed`;
  if (event.kind !== 'start' || !stateBefore(event, trace)) return `after #${event.n}`;
  const interrupted = interruptedBefore(event, trace);
  return `after #${event.n}, compared with before ${interrupted ? `#${interrupted.n}` : 'the crash'}`;
}
