// Part C. A journal on disk: records are appended in order, and never overwritten.

import { type Disk, DiskError } from '@netsplit/simulator/node';

/*
 * A crash may tear a write that was not synced: the disk then has the beginning of the new text, followed by the rest
 * of the old one. Such a mixture can be a valid value that nobody wrote. So each record has a key of its own, without
 * an old text: a torn record cannot be read at all. The journal ends before the first record that cannot be read. So
 * what remains is an earlier state of the server, with every record that was synced.
 *
 * You decide which records to write, and when to sync.
 */

/** The number of the next record. Keep it in a field of your node. */
export type JournalEnd = number;

/** Appends a record, and returns the number of the next one. The record is safe after `disk.sync()`. */
export function writeRecord(disk: Disk, end: JournalEnd, record: unknown): JournalEnd {
  disk.write(keyOf(end), { record });
  return end + 1;
}

/**
 * Writes a record that replaces all earlier ones, and deletes these when the new record is safe on the disk.
 *
 * @returns the number of the next record
 */
export function restartJournal(disk: Disk, end: JournalEnd, record: unknown): JournalEnd {
  disk.write(keyOf(end), { record, isFirst: true });
  disk.sync();
  for (const number of numbersOn(disk)) {
    if (number < end) disk.delete(keyOf(number));
  }
  return end + 1;
}

/**
 * Reads the records from the last {@link restartJournal} on, the oldest first, and syncs them. Deletes all others: earlier records are
 * replaced, and records after a torn one were never synced.
 */
export function readJournal(disk: Disk): { records: unknown[]; end: JournalEnd } {
  const numbers = numbersOn(disk);
  // A record may have survived the crash without its sync. The next crash could still take it.
  if (numbers.length > 0) disk.sync();
  const written = new Map(numbers.map((number) => [number, readWritten(disk, number)]));
  const first = numbers.findLast((number) => written.get(number)?.isFirst === true) ?? 0;
  const records: unknown[] = [];
  let end = first;
  for (let next = written.get(end); next !== undefined; next = written.get(end)) {
    records.push(next.record);
    end += 1;
  }
  const leftovers = numbers.filter((number) => number < first || number >= end);
  for (const number of leftovers) disk.delete(keyOf(number));
  if (leftovers.length > 0) disk.sync();
  return { records, end };
}

interface Written {
  readonly record: unknown;
  readonly isFirst?: true;
}

function readWritten(disk: Disk, number: number): Written | undefined {
  try {
    return disk.read(keyOf(number)) as Written;
  } catch (error) {
    if (error instanceof DiskError) return undefined;
    throw error;
  }
}

function numbersOn(disk: Disk): number[] {
  return disk
    .keys()
    .filter((key) => key.startsWith(PREFIX))
    .map((key) => Number(key.slice(PREFIX.length)))
    .sort((one, other) => one - other);
}

function keyOf(number: number): string {
  return `${PREFIX}${number}`;
}

const PREFIX = 'journal/';
