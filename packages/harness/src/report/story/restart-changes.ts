// A mistake in saving or loading shows when a node restarts: a field comes back with another value.

import {
  changesAcrossCrash,
  type StateChange,
  type Trace,
  type TraceEvent,
} from '@netsplit/simulator';
import { restartClause } from '@netsplit/simulator/trace';
import { holds } from '../words/values.ts';

/**
 * Compares a restarted node with its last life: `; before and after the crash: promised 14 → 6`. Empty for other events.
 *
 * @param said the violation's sentence. Fields whose names or lost values it mentions come first
 */
export function restartWords(event: TraceEvent | undefined, trace: Trace, said: string): string {
  if (event === undefined) return '';
  const words = [...new Set(said.match(/(?<![#\w])\w+/g))];
  const changes = changesAcrossCrash(event, trace)
    .map((change) => ({ change, weight: weightOf(change, words) }))
    .toSorted((one, other) => other.weight - one.weight)
    .map(({ change }) => change);
  return restartClause(changes, event, trace);
}

/** Shorter words occur in too many field names. */
const SHORTEST_WORD = 4;

function weightOf({ label, kind, before }: StateChange, words: readonly string[]): number {
  const isNamed = words.some(
    (word) => word.length >= SHORTEST_WORD && label.toLowerCase().includes(word.toLowerCase()),
  );
  const isQuoted =
    kind !== 'resized' && words.some((word) => before === Number(word) || holds(before, word));
  return 2 * Number(isNamed) + Number(isQuoted);
}

/** Whether an event is the order to restart a node or the end of its crash, and the node's start is among the shown events, too. */
export function isToldByStart(
  event: TraceEvent | undefined,
  shown: readonly { readonly n: number }[],
  trace: Trace,
): boolean {
  const fault = event && trace.faultOf(event);
  if (event?.kind !== 'fault' || (fault?.kind !== 'restart' && fault?.kind !== 'crash'))
    return false;
  if (fault.kind === 'crash' && event.phase === 'begin') return false;
  return shown.some(({ n }) => {
    const start = trace.eventAt(n);
    return start?.kind === 'start' && start.node === fault.node && start.t === event.t;
  });
}
