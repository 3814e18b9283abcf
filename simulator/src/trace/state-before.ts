import { isCrash, type NodeState } from './state-history.ts';
import type { Trace, TraceEvent } from './trace.ts';

/**
 * The fields of an event's node before that event. For a restart, they are the fields after the last handler that ran to its end
 * before the crash.
 */
export function stateBefore(event: TraceEvent, trace: Trace): NodeState {
  const { n, node } = event;
  if (event.kind !== 'start' || event.incarnation === 0) return trace.stateAt(n - 1).get(node);
  for (let at = trace.positionOf(n) - 1; at >= 0; at--) {
    const earlier = trace.events[at];
    if (earlier?.node === node && earlier.state !== undefined && !isCrash(earlier, trace))
      return trace.stateAt(earlier.n).get(node);
  }
  return undefined;
}

/** The handler in which a node crashed before this restart. The trace lacks its changes of fields. Undefined if the node crashed between handlers. */
export function interruptedBefore(restart: TraceEvent, trace: Trace): TraceEvent | undefined {
  if (restart.kind !== 'start') return undefined;
  for (let at = trace.positionOf(restart.n) - 1; at >= 0; at--) {
    const earlier = trace.events[at];
    if (earlier?.node !== restart.node || earlier.kind === 'fault' || earlier.kind === 'drop')
      continue;
    return earlier.crashedAfter === undefined ? undefined : earlier;
  }
  return undefined;
}
