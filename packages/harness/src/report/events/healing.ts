// A property ends all faults at the end of each case, even if shrinking has left none.

import type { NodeId, Trace, TraceEvent } from '@netsplit/simulator';
import { isUp } from './crash.ts';

/** Whether an event heals the network, or restarts or resumes a node. */
export function isHealing(event: TraceEvent, trace: Trace): boolean {
  const kind = trace.faultOf(event)?.kind;
  return kind === 'heal' || kind === 'restart' || kind === 'resume';
}

/** Whether an event heals, restarts or resumes although there is no fault to end. */
export function healsNothing(event: TraceEvent, trace: Trace): boolean {
  const fault = trace.faultOf(event);
  if (fault?.kind === 'resume') return !hasLastingFault(fault.node, event.n, trace);
  if (fault?.kind === 'restart') return isUp(fault.node, event.n, trace);
  if (fault?.kind !== 'heal') return false;
  return trace.events.every(
    (other) => other.n > event.n || other.kind !== 'fault' || isHealing(other, trace),
  );
}

/** Whether a node has a fault before event `n` that a resume ends: one that lasts, or a crash that waits for a handler. */
function hasLastingFault(node: NodeId, n: number, trace: Trace): boolean {
  const lasting = new Set<number | 'crash'>();
  for (const event of trace.events) {
    if (event.n >= n) break;
    if (event.node !== node || event.kind === 'drop') continue;
    if (event.kind !== 'fault') {
      if (event.crashedAfter !== undefined) lasting.delete('crash');
      continue;
    }
    const fault = trace.faultOf(event);
    if (fault === undefined || fault.kind === 'restart') continue;
    if (fault.kind === 'resume') lasting.clear();
    else if (event.phase === 'end') lasting.delete(event.fault);
    else if (fault.kind !== 'crash') lasting.add(event.fault);
    else if ((fault.afterEffects ?? fault.afterWrite) !== undefined) lasting.add('crash');
  }
  return lasting.size > 0;
}
