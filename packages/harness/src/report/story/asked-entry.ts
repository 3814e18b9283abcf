import type { Trace, TraceEvent } from '@netsplit/simulator';
import { Values } from '../words/values.ts';

/**
 * The events that changed the entry which a request asks about, on any node, the latest first: for `look(key k2)`, the changes of
 * an entry `k2`, and the removal of a table that had it.
 */
export function changesOfAsked(asked: TraceEvent, trace: Trace): readonly TraceEvent[] {
  if (asked.kind !== 'request') return [];
  const names = new Values(trace)
    .partsOf(asked.request)
    .filter((part) => typeof part === 'string')
    .map((name) => JSON.stringify(name));
  if (names.length === 0) return [];
  /** The places, with their node, that have held the entry. */
  const holders = new Set<string>();
  const isChange = (node: string, path: readonly unknown[], value: unknown): boolean => {
    const placeOf = (steps: number): string => JSON.stringify([node, path.slice(0, steps)]);
    const text = JSON.stringify([path, value]);
    if (!names.some((name) => text.includes(name))) return holders.delete(placeOf(path.length));
    for (let steps = 1; steps <= path.length; steps++) holders.add(placeOf(steps));
    return true;
  };
  return trace.events
    .slice(0, trace.positionOf(asked.n))
    .filter(({ node, state = [] }) =>
      state.map(([path, value]) => isChange(node, path, value)).includes(true),
    )
    .toReversed();
}
