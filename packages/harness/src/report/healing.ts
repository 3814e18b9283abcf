// A property ends all faults at the end of each case, even if shrinking has left none.

import type { Trace, TraceEvent } from '@netsplit/simulator';

/** Whether an event heals the network, or restarts or resumes a node. */
export function isHealing(event: TraceEvent, trace: Trace): boolean {
  const kind = trace.faultOf(event)?.kind;
  return kind === 'heal' || kind === 'restart' || kind === 'resume';
}

/** Whether an event ends faults although the run has had none. A restart may also follow an error of the node. */
export function healsNothing(event: TraceEvent, trace: Trace): boolean {
  const kind = trace.faultOf(event)?.kind;
  if (kind !== 'heal' && kind !== 'resume') return false;
  return trace.events.every(
    (other) => other.n > event.n || other.kind !== 'fault' || isHealing(other, trace),
  );
}
