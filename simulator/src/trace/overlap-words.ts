// Where faults overlap, the usual sentence of a fault may be false: the end of one pause does not resume a node that has another.
import { isNetworkFault, type Fault } from '../fault/fault.ts';
import { held } from './fault-sentence.ts';
import type { Trace, TraceEvent } from './trace.ts';

/** For each trace: the words by the number of their event. */
const known = new WeakMap<Trace, ReadonlyMap<number, string>>();

/** The sentence for the event of a fault that overlaps another. Undefined if the fault's usual sentence is true. */
export function overlapWords({ n }: TraceEvent, trace: Trace): string | undefined {
  let words = known.get(trace);
  if (words === undefined) {
    words = new Map([...ofOutages(trace), ...ofLastingFaults(trace)]);
    known.set(trace, words);
  }
  return words.get(n);
}

/** Crashes of nodes that are down, and restarts that start nothing. */
function ofOutages(trace: Trace): ReadonlyMap<number, string> {
  const words = new Map<number, string>();
  const up = new Set<string>();
  /** Each node that is down, with the event of its latest crash. Only the end that this event caused restarts it. */
  const downSince = new Map<string, number>();
  const lastRestart = new Map<string, number>();
  const takeDown = ({ node, n }: TraceEvent): void => {
    up.delete(node);
    downSince.set(node, n);
  };
  for (const event of trace.events) {
    const { n, node } = event;
    if (event.kind === 'start') {
      up.add(node);
      // The crash of a real process is recorded when it has ended, which may be after its restart.
      if (downSince.delete(node)) words.delete(lastRestart.get(node) ?? 0);
    }
    if ((event.crashedAfter ?? event.stopped) !== undefined) takeDown(event);
    if (event.kind !== 'fault' || node === '') continue;
    const fault = trace.faultOf(event);
    if (fault?.kind === 'crash' && event.phase === 'begin') {
      const isAtOnce = (fault.afterEffects ?? fault.afterWrite) === undefined;
      if (downSince.has(node) && (isAtOnce || fault.evenIfDown !== true)) {
        words.set(n, `a crash found ${node} down already`);
      }
      if (isAtOnce) takeDown(event);
    } else if (fault?.kind === 'crash' || fault?.kind === 'restart') {
      lastRestart.set(node, n);
      const isOutlasted = fault.kind === 'crash' && (downSince.get(node) ?? 0) > event.cause[0];
      if (up.has(node)) words.set(n, `${node} is up and needs no restart`);
      else if (isOutlasted) words.set(n, `${node} stays down after a later crash`);
      else downSince.delete(node);
    }
  }
  return words;
}

/** Faults that end while another one of their kind lasts in the same place. */
function ofLastingFaults(trace: Trace): ReadonlyMap<number, string> {
  const words = new Map<number, string>();
  const lasting = new Map<number, Fault>();
  for (const event of trace.events) {
    const fault = trace.faultOf(event);
    if (event.kind !== 'fault' || fault === undefined) continue;
    const name = lastingName(fault);
    if (name === undefined) {
      for (const [index, other] of lasting) if (ends(fault, other)) lasting.delete(index);
    } else if (event.phase === 'end') {
      lasting.delete(event.fault);
      if ([...lasting.values()].some((other) => lastingName(other) === name)) {
        words.set(event.n, `one ${name} ended, and another lasts`);
      }
    } else if (fault.kind !== 'clock' || (fault.driftPpm ?? fault.frozen) !== undefined) {
      lasting.set(event.fault, fault);
    }
  }
  return words;
}

function ends(fault: Fault, lasting: Fault): boolean {
  if (fault.kind === 'heal') return isNetworkFault(lasting);
  return fault.kind === 'resume' && 'node' in lasting && lasting.node === fault.node;
}

/** Names the kind and the place of a fault whose usual end says that all is well again. */
function lastingName(fault: Fault): string | undefined {
  switch (fault.kind) {
    case 'link':
      return `fault of the link from ${fault.from} to ${fault.to}`;
    case 'hold':
      return `hold on messages ${held(fault)}`;
    case 'pause':
      return `pause of ${fault.node}`;
    case 'slow':
      return `slowdown of ${fault.node}`;
    case 'clock':
      return `fault of ${fault.node}'s clock`;
    case 'disk-full':
      return `lack of room on ${fault.node}'s disk`;
    case 'disk-slow':
      return `slowdown of ${fault.node}'s disk`;
    case 'lie':
      return `lie of ${fault.node}`;
    default:
      return undefined;
  }
}
