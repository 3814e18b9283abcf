import type { Trace, TraceEvent } from '@netsplit/simulator';
import { crashIn, isIdleCrash } from '../events/crash.ts';
import { listed } from '../words/listed.ts';

const MOST_KEYS = 4;

/** The later crash that loses a write which a node had made, and not synced, by this event. */
export function crashThatUndoes({ n, node }: TraceEvent, trace: Trace): TraceEvent | undefined {
  const ofDisk = (event: TraceEvent) =>
    event.node === node
      ? event.effects.filter((one) => one.do === 'write' || one.do === 'sync')
      : [];
  const last = trace.events.findLast((event) => event.n <= n && ofDisk(event).length > 0);
  if (last === undefined || ofDisk(last).at(-1)?.do !== 'write') return undefined;
  const next = trace.events
    .slice(trace.positionOf(last.n) + 1)
    .find(
      (event) =>
        crashIn(event, trace)?.node === node || ofDisk(event).some((one) => one.do === 'sync'),
    );
  return next !== undefined && next.n > n && lostWriteWords(next, trace) !== '' ? next : undefined;
}

/**
 * The writes that a crash has lost: `; the write of vote was not synced, and is lost`. Empty for other events. A trace
 * lists them itself only for torn and reordered disks.
 */
export function lostWriteWords(crash: TraceEvent, trace: Trace): string {
  const fault = crashIn(crash, trace);
  if (fault === undefined || (fault.disk ?? 'synced') !== 'synced') return '';
  if (isIdleCrash(crash, trace)) return '';
  const unsynced = new Map<string, 'write' | 'deletion'>();
  let wereKept = false;
  for (const event of trace.events) {
    if (event.n > crash.n) break;
    const earlier = crashIn(event, trace);
    if (earlier?.node === fault.node && !isIdleCrash(event, trace))
      wereKept = earlier.disk === 'kept';
    if (event.node !== fault.node) continue;
    // Writes that a crash has kept are still not synced.
    if (event.kind === 'start' && !wereKept) unsynced.clear();
    for (const effect of event.effects) {
      if (effect.do === 'sync') unsynced.clear();
      if (effect.do !== 'write') continue;
      // A refused or misdirected write never reached its key.
      if (effect.refused === undefined && effect.landed === undefined)
        unsynced.set(effect.key, effect.value === undefined ? 'deletion' : 'write');
    }
  }
  const { size } = unsynced;
  if (size === 0) return '';
  const keys = size > MOST_KEYS ? `${size} keys` : listed([...unsynced.keys()]);
  const [kind, other] = new Set(unsynced.values());
  const change = other === undefined ? kind : 'change';
  return size === 1
    ? `; the ${change} of ${keys} was not synced, and is lost`
    : `; the ${change}s of ${keys} were not synced, and are lost`;
}
