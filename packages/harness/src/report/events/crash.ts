import type { Fault, NodeId, Trace, TraceEvent } from '@netsplit/simulator';

export type Crash = Extract<Fault, { readonly kind: 'crash' }>;

/** The crash that a fault event begins; undefined for other events. */
export function crashBegunBy(event: TraceEvent, trace: Trace): Crash | undefined {
  if (event.kind !== 'fault' || event.phase !== 'begin') return undefined;
  const fault = trace.faultOf(event);
  return fault?.kind === 'crash' ? fault : undefined;
}

/** The fault by which a node crashes in an event: at once, or in the middle of its handler. */
export function crashIn(event: TraceEvent, trace: Trace): Crash | undefined {
  if (event.kind === 'fault') {
    const fault = crashBegunBy(event, trace);
    return fault !== undefined && !strikesLater(fault) ? fault : undefined;
  }
  if (event.crashedAfter === undefined) return undefined;
  return trace.events
    .filter(({ n }) => n < event.n)
    .map((earlier) => crashBegunBy(earlier, trace))
    .findLast((fault) => fault?.node === event.node && strikesLater(fault));
}

/** Whether an event crashes a node that is down already, and leaves its disk as it is. */
export function isIdleCrash(event: TraceEvent, trace: Trace): boolean {
  const fault = crashBegunBy(event, trace);
  if (fault === undefined || fault.disk === 'wiped' || strikesLater(fault)) return false;
  const last = trace.events.findLast(
    (earlier) =>
      earlier.n < event.n &&
      ((earlier.kind === 'start' && earlier.node === fault.node) ||
        crashIn(earlier, trace)?.node === fault.node),
  );
  return last !== undefined && crashIn(last, trace) !== undefined;
}

/** Whether a node runs just before event `n`. An error of its disk stops it, too. */
export function isUp(node: NodeId, n: number, trace: Trace): boolean {
  for (let at = trace.positionOf(n) - 1; at >= 0; at--) {
    const event = trace.events[at];
    if (event?.node !== node) continue;
    if (event.stopped !== undefined || crashIn(event, trace) !== undefined) return false;
    if (event.kind === 'start') return true;
  }
  return false;
}

function strikesLater({ afterEffects, afterWrite }: Crash): boolean {
  return (afterEffects ?? afterWrite) !== undefined;
}
