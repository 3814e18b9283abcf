import { isDiskFull, LogFile } from './log-file.ts';

/** A key and its change as JSON: `["key",value]`, or `["key"]` for a deletion. */
interface Write {
  readonly key: string;
  readonly text: string;
  readonly isDeletion: boolean;
}

/** More unsynced writes are written back. Otherwise a node that never syncs fills the memory. */
const MOST_UNSYNCED = 2048;
/** The log is compacted when it has doubled, and grown by this much more. */
const COMPACTION_BYTES = 1024 * 1024;

/**
 * A node's keys and values in a log file.
 *
 * Unsynced writes stay in this process. In the file they would survive `kill -9`, and hide a missing sync.
 */
export class RealDisk {
  readonly #file: LogFile;
  readonly #durable = new Map<string, string>();
  readonly #visible: Map<string, string>;
  readonly #pending: Write[] = [];
  #pendingBytes = 0;
  /** The number of pending writes that the next commit makes safe. */
  #toCommit = 0;
  #compactAtBytes = COMPACTION_BYTES;

  constructor(path: string) {
    this.#file = new LogFile(path, (record) => {
      for (const [key, value] of JSON.parse(record) as [string, unknown?][]) {
        apply(this.#durable, writeOf(key, value));
      }
    });
    this.#visible = new Map(this.#durable);
  }

  read(key: string): unknown {
    const text = this.#visible.get(key);
    return text === undefined ? undefined : (JSON.parse(text) as unknown[])[1];
  }

  keys(): string[] {
    return [...this.#visible.keys()];
  }

  /** Writes a JSON value; `undefined` deletes the key. Returns false and changes nothing if the disk is full. */
  write(key: string, value: unknown): boolean {
    const write = writeOf(key, value);
    const bytes = this.#pendingBytes + Buffer.byteLength(write.text) + 1;
    try {
      if (!write.isDeletion) this.#file.reserve(bytes + 1);
    } catch (error) {
      if (isDiskFull(error)) return false;
      throw error;
    }
    this.#pendingBytes = bytes;
    apply(this.#visible, write);
    if (this.#pending.push(write) > MOST_UNSYNCED) this.sync();
    return true;
  }

  /** Marks all writes so far for the next commit. No later effect may leave the node before that commit. */
  sync(): void {
    this.#toCommit = this.#pending.length;
  }

  /** Makes the marked writes safe, all or none, with one sync of the file. After an error the node must stop. */
  commit(): void {
    if (this.#toCommit === 0) return;
    const writes = this.#pending.splice(0, this.#toCommit);
    this.#toCommit = 0;
    const record = `[${writes.map(({ text }) => text).join()}]`;
    this.#file.append(record);
    this.#pendingBytes -= Buffer.byteLength(record) - 1;
    for (const write of writes) apply(this.#durable, write);
    if (this.#file.bytes < this.#compactAtBytes) return;
    this.#file.replace(`[${[...this.#durable.values()].join()}]`);
    this.#compactAtBytes = 2 * this.#file.bytes + COMPACTION_BYTES;
  }

  close(): void {
    this.#file.close();
  }
}

function writeOf(key: string, value: unknown): Write {
  const isDeletion = value === undefined;
  return { key, text: JSON.stringify(isDeletion ? [key] : [key, value]), isDeletion };
}

function apply(contents: Map<string, string>, { key, text, isDeletion }: Write): void {
  if (isDeletion) contents.delete(key);
  else contents.set(key, text);
}
