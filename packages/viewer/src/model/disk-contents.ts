import { isCrash, type Trace, type TraceEvent } from '@netsplit/simulator/trace';
import { eachAbout, TOPIC } from './columns.ts';
import type { RunModel } from './run-model.ts';

/** A key of a node's disk. */
export interface DiskEntry {
  readonly key: string;
  /** Undefined if the key is deleted, or if the trace does not have the value. */
  readonly value: unknown;
  /** `unknown`: a crash kept some writes of this key and lost others, and the trace does not say which. */
  readonly state: 'synced' | 'not synced' | 'damaged' | 'unknown';
}

/** The nodes that write to their disks at some time of a run. */
export function nodesWithDisks({ trace, columns }: RunModel): ReadonlySet<string> {
  const nodes = new Set<string>();
  eachAbout(TOPIC.writes, trace, columns, ({ node }) => nodes.add(node));
  return nodes;
}

/** A node's disk after event `n`, replayed from its writes, syncs and faults. */
export function diskAfter(trace: Trace, node: string, n: number): readonly DiskEntry[] {
  const disk = new ReplayedDisk();
  let isUp = true;
  let fate = 'synced';
  for (const event of trace.events) {
    if (event.n > n) break;
    if (event.node !== node) continue;
    if (event.kind === 'start') isUp = true;
    disk.follow(event);
    const fault =
      event.kind === 'fault' && event.phase === 'begin' ? trace.faultOf(event) : undefined;
    if (fault?.kind === 'crash') fate = fault.disk ?? 'synced';
    if (isUp && isCrash(event, trace)) {
      isUp = false;
      disk.crash(event.stopped === undefined ? fate : 'synced', event.disk);
    }
    if (event.disk?.harmed !== undefined) disk.damage(event.disk.harmed.key);
  }
  return disk.entries();
}

class ReplayedDisk {
  readonly #safe = new Map<string, DiskEntry>();
  #unsynced: DiskEntry[] = [];
  /** The number of unsynced writes that the sync under way makes safe. */
  #syncing = 0;

  follow({ kind, effects }: TraceEvent): void {
    if (kind === 'sync') this.#keep(this.#unsynced.splice(0, this.#syncing));
    for (const effect of effects) {
      if (effect.do === 'write' && effect.refused === undefined && effect.landed !== null) {
        this.#unsynced.push({
          key: effect.landed ?? effect.key,
          value: effect.value,
          state: 'not synced',
        });
      } else if (effect.do === 'sync') {
        // A sync that takes no time has no event of its own.
        if (effect.i === undefined) this.#keep(this.#unsynced.splice(0));
        this.#syncing = this.#unsynced.length;
      }
    }
  }

  crash(fate: string, { kept = [], lost = [], harmed }: TraceEvent['disk'] = {}): void {
    if (fate === 'kept') return;
    const writes = this.#unsynced.splice(0);
    if (fate === 'wiped') this.#safe.clear();
    if (fate === 'torn')
      this.#keep(writes.slice(0, writes.length - lost.length - (harmed === undefined ? 0 : 1)));
    if (fate !== 'reordered') return;
    // The record leaves out old writes that the disk has written back by itself.
    this.#keep(writes.splice(0, writes.length - kept.length - lost.length));
    this.#keep(writes.filter(({ key }) => kept.includes(key)));
    for (const key of kept) {
      if (lost.includes(key)) this.#safe.set(key, { key, value: undefined, state: 'unknown' });
    }
  }

  damage(key: string): void {
    const damaged = { key, value: undefined, state: 'damaged' } as const;
    const at = this.#unsynced.findLastIndex((write) => write.key === key);
    if (at === -1) this.#safe.set(key, damaged);
    else this.#unsynced[at] = damaged;
  }

  entries(): DiskEntry[] {
    const entries = new Map(this.#safe);
    for (const write of this.#unsynced) entries.set(write.key, write);
    return [...entries.values()];
  }

  #keep(writes: readonly DiskEntry[]): void {
    for (const write of writes) {
      if (write.state === 'damaged') this.#safe.set(write.key, write);
      else if (write.value === undefined) this.#safe.delete(write.key);
      else this.#safe.set(write.key, { ...write, state: 'synced' });
    }
  }
}
