import type { Damaged } from './damage.ts';

/** `value` is a JSON value, damaged text, or undefined if the write deleted the key. */
export interface Write {
  readonly key: string;
  readonly value: unknown;
  /** The node had called a sync just before. So this write cannot survive without all earlier ones. */
  readonly followsSync?: true;
}

/**
 * The number of unsynced writes remembered one by one. Older ones count as written back, as on a real
 * disk. Without this limit a node that never syncs would fill the memory.
 */
const MOST_UNSYNCED = 1024;

/**
 * The writes of one node, in order. A crash keeps those before the last sync. Later ones sit in a
 * cache, and the crash decides how many of them survive. Values are copies and never change in place.
 */
export class DiskStore {
  /** The number of the last event in which the disk returned an error to its node. */
  failedIn = 0;

  /** The contents that the node reads. */
  #written = new Map<string, unknown>();
  /** The contents as of the last sync. */
  #synced = new Map<string, unknown>();
  /** `#synced` plus the writes written back since. Undefined if none were. */
  #writtenBack: Map<string, unknown> | undefined;
  /** The writes after those in `#writtenBack`, in order. */
  #unsynced: Write[] = [];
  /** The number of writes before those in `#unsynced`. */
  #before = 0;
  /** A sync is under way. */
  #isSyncing = false;
  /** Since its last write, the node has called a sync that has not ended. */
  #isFenced = false;
  /** The maps are shared with a fork, and have to be copied before a change. */
  #isShared = false;

  /** A JSON value, {@link Damaged} text, or undefined. */
  read(key: string): unknown {
    return this.#written.get(key);
  }

  /** `undefined` deletes the key. */
  write(key: string, value: unknown): void {
    this.#own();
    this.#unsynced.push(this.#isFenced ? { key, value, followsSync: true } : { key, value });
    this.#isFenced = false;
    put(this.#written, key, value);
    if (this.#unsynced.length > 2 * MOST_UNSYNCED && !this.#isSyncing) this.#writeBack();
  }

  keys(): string[] {
    return [...this.#written.keys()];
  }

  /** The writes that a crash may lose, in order. */
  get unsynced(): readonly Write[] {
    return this.#unsynced;
  }

  /** The number of writes so far. */
  get writeCount(): number {
    return this.#before + this.#unsynced.length;
  }

  /** The node has called a sync that waits for an earlier one. Later writes must not overtake it. */
  fence(): void {
    this.#isFenced = true;
  }

  /** Begins a sync. @returns the number of writes it makes safe, for {@link synced} */
  beginSync(): number {
    this.#isSyncing = true;
    this.#isFenced = true;
    return this.writeCount;
  }

  /** Ends a sync: the first `safe` writes are safe now. */
  synced(safe: number): void {
    this.#own();
    this.#isSyncing = false;
    this.#isFenced = false;
    this.#synced = this.#writtenBack ?? this.#synced;
    this.#writtenBack = undefined;
    for (const { key, value } of this.#unsynced.splice(0, safe - this.#before)) {
      put(this.#synced, key, value);
    }
    this.#before = safe;
  }

  /** Damages the value of a key. An unsynced value stays unsynced, and a synced one synced. */
  replace(key: string, value: Damaged): void {
    this.#own();
    const old = this.#written.get(key);
    this.#written.set(key, value);
    const at = this.#unsynced.findLastIndex((write) => write.key === key);
    if (at >= 0) this.#unsynced[at] = { ...this.#unsynced[at], key, value };
    else {
      for (const stored of [this.#synced, this.#writtenBack]) {
        if (stored?.get(key) === old) stored?.set(key, value);
      }
    }
  }

  /**
   * `kept`: all writes survive, unsynced ones stay unsynced. `synced`: unsynced writes are lost.
   * `wiped`: all is lost.
   */
  crash(leaves: 'kept' | 'synced' | 'wiped'): void {
    this.#isSyncing = false;
    this.#isFenced = false;
    if (leaves === 'kept') return;
    this.#leave(leaves === 'wiped' ? new Map<string, unknown>() : this.#synced);
  }

  /** A crash after which only `survivors` are left of the unsynced writes, applied in this order. */
  crashKeeping(survivors: readonly Write[]): void {
    this.#own();
    this.#isSyncing = false;
    this.#isFenced = false;
    const left = this.#writtenBack ?? this.#synced;
    for (const { key, value } of survivors) put(left, key, value);
    this.#leave(left);
  }

  /** A copy that changes independently. It shares memory until one of the two writes. */
  fork(): DiskStore {
    const fork = new DiskStore();
    fork.failedIn = this.failedIn;
    fork.#written = this.#written;
    fork.#synced = this.#synced;
    fork.#writtenBack = this.#writtenBack;
    fork.#unsynced = this.#unsynced;
    fork.#before = this.#before;
    fork.#isSyncing = this.#isSyncing;
    fork.#isFenced = this.#isFenced;
    fork.#isShared = true;
    this.#isShared = true;
    return fork;
  }

  #leave(safe: Map<string, unknown>): void {
    this.#before = this.writeCount;
    this.#written = new Map(safe);
    this.#synced = new Map(safe);
    this.#writtenBack = undefined;
    this.#unsynced = [];
    this.#isShared = false;
  }

  #writeBack(): void {
    this.#writtenBack ??= new Map(this.#synced);
    for (const { key, value } of this.#unsynced.splice(0, MOST_UNSYNCED)) {
      put(this.#writtenBack, key, value);
    }
    this.#before += MOST_UNSYNCED;
  }

  #own(): void {
    if (!this.#isShared) return;
    this.#isShared = false;
    this.#written = new Map(this.#written);
    this.#synced = new Map(this.#synced);
    if (this.#writtenBack !== undefined) this.#writtenBack = new Map(this.#writtenBack);
    this.#unsynced = [...this.#unsynced];
  }
}

function put(disk: Map<string, unknown>, key: string, value: unknown): void {
  if (value === undefined) disk.delete(key);
  else disk.set(key, value);
}
