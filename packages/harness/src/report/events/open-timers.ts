import type { NodeId, Trace, TraceEvent } from '@netsplit/simulator';
import { crashIn } from './crash.ts';

/** The timers of a node at the end of a run. */
export interface NodeTimers {
  /** The timers that are set and have not fired. */
  readonly names: ReadonlySet<string>;
  /** Whether the node sets a timer each time it starts. Such a node should always have a timer; others only react to messages. */
  readonly isStanding: boolean;
  /** The event in which its last timer fired or was cancelled; absent while a timer is set. */
  readonly lastLost?: TraceEvent;
}

/** Node → its timers at the end of a run. Leaves out nodes that are down. */
export function openTimers(trace: Trace): ReadonlyMap<NodeId, NodeTimers> {
  const open = new Map<NodeId, NodeTimers>();
  const startedIdle = new Set<NodeId>();
  for (const event of trace.events) {
    const { node, kind } = event;
    if (kind === 'drop' || kind === 'fault' || node === '') {
      if (crashIn(event, trace) !== undefined) open.delete(node);
      continue;
    }
    const before = kind === 'start' ? undefined : open.get(node);
    const names = new Set(before?.names);
    if (event.kind === 'timer') names.delete(event.timer);
    for (const effect of event.effects) {
      if (effect.do === 'timer') names.add(effect.name);
      if (effect.do === 'cancel') names.delete(effect.name);
    }
    if (event.crashedAfter !== undefined || event.stopped !== undefined) {
      open.delete(node);
      continue;
    }
    if (kind === 'start' && names.size === 0) startedIdle.add(node);
    const isStanding = before?.isStanding ?? (kind === 'start' && !startedIdle.has(node));
    const lastLost =
      names.size > 0 ? undefined : (before?.names.size ?? 0) > 0 ? event : before?.lastLost;
    open.set(node, { names, isStanding, ...(lastLost && { lastLost }) });
  }
  return open;
}

/** The nodes that are up at the end of a run. Advice to any other node is void: a node that is down does nothing. */
export function runningNodes(trace: Trace): ReadonlySet<NodeId> {
  return new Set(openTimers(trace).keys());
}
