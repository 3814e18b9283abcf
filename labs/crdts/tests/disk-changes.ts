import type { Act } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../contract.ts';
import type { Replicas } from './replicas.ts';

/** A sync after which the same handler changes the disk again. */
interface SplitSave {
  readonly node: NodeId;
  readonly atMs: number;
  /** The effects of the handler up to that sync, without timers. */
  readonly afterEffects: number;
}

const EFFECTS: ReadonlySet<string> = new Set(['wrote', 'synced', 'sent', 'output', 'responded']);

/** The writes of a new value. Some designs write the same state again after each message. */
function newWritesIn(cluster: Replicas): ReadonlySet<Act<Crdts>> {
  const saved = new Map<string, string>();
  const writes = new Set<Act<Crdts>>();
  for (const act of cluster.acts) {
    if (act.kind !== 'wrote') continue;
    const [place, json] = [`${act.node} ${act.key}`, JSON.stringify(act.value)];
    if (saved.get(place) !== json) writes.add(act);
    saved.set(place, json);
  }
  return writes;
}

/** The events in which a node wrote a new value. */
export function changesOfDisks(cluster: Replicas): ReadonlySet<number> {
  return new Set([...newWritesIn(cluster)].map(({ event }) => event));
}

/** The places at which a crash would leave a part of a handler's changes on the disk. */
export function splitSavesIn(cluster: Replicas): readonly SplitSave[] {
  const newWrites = newWritesIn(cluster);
  const places: SplitSave[] = [];
  let handler = { event: 0, effects: 0, hasUnsynced: false, syncedAfter: 0 };
  for (const act of cluster.acts.filter(({ kind }) => EFFECTS.has(kind))) {
    const { kind, node, event, atMs } = act;
    if (event !== handler.event)
      handler = { event, effects: 0, hasUnsynced: false, syncedAfter: 0 };
    handler.effects += 1;
    if (kind === 'synced' && handler.hasUnsynced)
      handler = { ...handler, hasUnsynced: false, syncedAfter: handler.effects };
    if (!newWrites.has(act)) continue;
    if (handler.syncedAfter > 0) places.push({ node, atMs, afterEffects: handler.syncedAfter });
    handler = { ...handler, hasUnsynced: true, syncedAfter: 0 };
  }
  return places;
}
