import type { RecordedEvent } from './schema.ts';
import { enumerate } from './wording.ts';

type DiskChange = NonNullable<RecordedEvent['disk']>;

/** Longer lists of keys are replaced by their number. */
const MOST_KEYS = 4;

/** The effect of a fault on a disk, in short clauses: `term changed from 3 to 1`. */
export function diskWords({ kept, lost, harmed }: DiskChange): string[] {
  const words: string[] = [];
  if (harmed !== undefined) {
    const { key, before, after, unreadable } = harmed;
    const now = unreadable === true ? `${after}, which is not JSON` : after;
    const change = before === undefined ? `now holds ${now}` : `changed from ${before} to ${now}`;
    // Only a crash lists the writes that it has kept.
    words.push(kept === undefined ? `${key} ${change}` : `a torn write: ${key} ${change}`);
  }
  if (kept !== undefined && kept.length > 0) words.push(`${writes(kept)} survived unsynced`);
  if (lost !== undefined && lost.length > 0)
    words.push(`${writes(lost)} ${lost.length === 1 ? 'was' : 'were'} lost`);
  return words.length === 0 ? ['there was nothing on the disk to damage'] : words;
}

function writes(keys: readonly string[]): string {
  if (keys.length > MOST_KEYS) return `${keys.length} writes`;
  return `the write${keys.length === 1 ? '' : 's'} of ${enumerate(keys)}`;
}
