// One durable value in two alternating slots with checksums. A torn write leaves the one before it.
import { crc32 } from 'node:zlib';
import { type Disk, DiskError } from '@netsplit/simulator/node';

interface Slot {
  readonly version: number;
  readonly value: unknown;
}

function newest(disk: Disk): Slot {
  let found: Slot = { version: 0, value: undefined };
  for (const key of disk.keys()) {
    try {
      const { text, sum } = disk.read(key) as { text?: unknown; sum?: unknown };
      if (typeof text !== 'string' || crc32(text) !== sum) continue;
      const slot = JSON.parse(text) as Slot;
      if (slot.version > found.version) found = slot;
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
    }
  }
  return found;
}

export function load<Value>(disk: Disk, initial: Value): Value {
  // A write that outlived one crash unsynced could still be lost in the next.
  disk.sync();
  return (newest(disk).value as Value | undefined) ?? initial;
}

export function save(disk: Disk, value: unknown): void {
  write(disk, value);
  disk.sync();
}

export function write(disk: Disk, value: unknown): void {
  const version = newest(disk).version + 1;
  const text = JSON.stringify({ version, value });
  disk.write(`slot ${version % 2}`, { text, sum: crc32(text) });
}
