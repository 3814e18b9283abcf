import { stateBefore, type TraceEvent } from '@netsplit/simulator/trace';
import type { RunModel } from '../run-model.ts';
import { hasEntry, lostBetween, type LogEntry, type NodeLog } from './log.ts';

/** An entry that was in a node's log, and was removed or overwritten. */
export interface LostEntry extends LogEntry {
  /** The number of the event that removed it. */
  readonly lostAt: number;
}

/** A lost entry stays in the picture for this many events: about 25 seconds of playback. */
const SHOWN_FOR = 36;

const known = new WeakMap<TraceEvent, readonly LostEntry[]>();

/** The entries that nodes have lost lately, by node. An entry that the node got again is not lost. */
export function lostLately(
  model: RunModel,
  at: number,
  logs: ReadonlyMap<string, NodeLog>,
): ReadonlyMap<string, readonly LostEntry[]> {
  const lost = new Map<string, readonly LostEntry[]>();
  if (logs.size === 0) return lost;
  for (let position = Math.max(0, at - SHOWN_FOR + 1); position <= at; position++) {
    const event = model.eventAt(position);
    const log = logs.get(event?.node ?? '');
    if (event?.state === undefined || log === undefined) continue;
    const sofar = lost.get(event.node) ?? [];
    const more = lostAt(model, event).filter(
      (entry) => entry.index >= log.first && !hasEntry(log, entry),
    );
    const isLostAgain = ({ index, term }: LostEntry): boolean =>
      more.some((entry) => entry.index === index && entry.term === term);
    lost.set(event.node, [...sofar.filter((entry) => !isLostAgain(entry)), ...more]);
  }
  return lost;
}

function lostAt({ trace }: RunModel, event: TraceEvent): readonly LostEntry[] {
  let lost = known.get(event);
  if (lost === undefined) {
    const before = stateBefore(event, trace) ?? undefined;
    const after = trace.stateAt(event.n).get(event.node) ?? undefined;
    lost =
      before === undefined || after === undefined
        ? []
        : lostBetween(before, after).map((entry) => ({ ...entry, lostAt: event.n }));
    known.set(event, lost);
  }
  return lost;
}
