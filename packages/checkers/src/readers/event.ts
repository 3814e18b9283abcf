import { nameOf } from './edn.ts';
import { type EntryType, isEntryType } from './pairing.ts';
import { HistoryFileError } from './problem.ts';
import { noteOn } from './row-notes.ts';

/** A line of a log: a process began or ended an operation. */
export interface LogEvent {
  readonly line: number;
  readonly process: number | string;
  readonly type: EntryType;
  /** The operation: `read`, `txn`; empty if the log does not name it. */
  readonly f: string;
  /** The fields of the event by name: `value`, `key`, `output`. */
  readonly fields: Readonly<Record<string, unknown>>;
}

/** The events of a log, with notes on how they were read. */
export interface EventLog {
  readonly events: readonly LogEvent[];
  readonly notes: readonly string[];
  /**
   * Whether `fail` has Jepsen's meaning: the operation did not happen. In other logs, a failed compare-and-set did happen, and
   * found another value.
   */
  readonly isJepsen: boolean;
  /** The time of each event; absent if only their order is known. */
  readonly times?: readonly number[];
}

/** Other tools' names for Jepsen's fields. */
const NAMES = Object.entries({
  process: ['p', 'client'],
  time: ['t', 'ts', 'timestamp', 'time_ns', 't_ns'],
  key: ['k'],
  value: ['v'],
});

/** Renames the fields of a record to Jepsen's names. Fields that have these names already stay. */
function withKnownNames(record: Readonly<Record<string, unknown>>) {
  let known = record;
  for (const [name, others] of NAMES) {
    if (name in record) continue;
    const other = others.find((one) => one in record);
    if (other === undefined) continue;
    const { [other]: value, ...rest } = known;
    known = { ...rest, [name]: value };
  }
  return known;
}

/** Makes an event of a record in any format. Undefined for a fault of the nemesis, which is no client. */
export function eventOf(
  line: number,
  fields: Readonly<Record<string, unknown>>,
): LogEvent | undefined {
  return eventOfJepsen(line, withKnownNames(fields));
}

/** Like {@link eventOf}, for a record whose fields have Jepsen's names. */
export function eventOfJepsen(
  line: number,
  record: Readonly<Record<string, unknown>>,
): LogEvent | undefined {
  const type = nameOf(String(record['type'])).trim().toLowerCase();
  const process = processIn(record['process']);
  if (process === undefined) {
    throw new HistoryFileError(line, 'its process is neither a number nor a text');
  }
  if (process === 'nemesis') return undefined;
  if (!isEntryType(type)) {
    const typeField = record['type'];
    const [types, name] = String(typeField).startsWith(':')
      ? [':invoke, :ok, :fail, :info', String(typeField)]
      : ['invoke, ok, fail, info', JSON.stringify(typeField)];
    throw new HistoryFileError(
      line,
      typeField === undefined ? `it says no type: ${types}` : `${name} is none of ${types}`,
    );
  }
  const f = typeof record['f'] === 'string' ? nameOf(record['f']).trim() : '';
  return { line, process, type, f, fields: record };
}

/** Reads the process. A log with a single process may leave it out. */
function processIn(process: unknown): number | string | undefined {
  if (process === undefined || process === null) return 0;
  if (typeof process === 'number') return process;
  return typeof process === 'string' ? nameOf(process) : undefined;
}

/**
 * Sorts events by `index` if all have one, else by `time` if that is wanted and all have one. Otherwise their order stays.
 * An index that repeats may count the operations, or the events of one client, so times go before it.
 *
 * @throws {HistoryFileError} for an event without a time if others have one
 */
export function inOrder(
  events: readonly LogEvent[],
  { byTime }: { readonly byTime: boolean },
): Omit<EventLog, 'isJepsen'> {
  const indexOf = ({ fields }: LogEvent) => fields['index'];
  if (events.every((event) => typeof indexOf(event) === 'number')) {
    const sorted = events.toSorted((one, other) => Number(indexOf(one)) - Number(indexOf(other)));
    const repeated = sorted.filter(
      (event, at) => indexOf(event) === sorted[at - 1]?.fields['index'],
    );
    const times = byTime ? timesOf(sorted) : [];
    if (repeated.length === 0) return { events: sorted, notes: noteOnEarlyTimes(sorted, times) };
    if (times[0] === undefined) {
      const doubt = 'the index gives the order, although it repeats';
      const advice = 'number the events of all clients together, or leave the index out';
      return { events: sorted, notes: noteOn(repeated, doubt, advice) };
    }
  }
  if (!byTime) return { events, notes: [] };
  const times = timesOf(events);
  if (times.every((time) => time === undefined)) {
    const unread = events.filter(({ fields }) => (fields['time'] ?? '') !== '');
    const doubt = 'times cannot be read, so the order of the file counts';
    return { events, notes: noteOn(unread, doubt, 'write numbers, or 2026-03-01T10:00:00Z') };
  }
  const timed = events.map((event, at) => {
    const time = times[at];
    if (time !== undefined) return { event, time };
    throw new HistoryFileError(event.line, 'it has no time that can be read, and others have one');
  });
  timed.sort((one, other) => one.time - other.time);
  return {
    events: timed.map(({ event }) => event),
    times: timed.map(({ time }) => time),
    notes: [],
  };
}

/** An index may only number the rows of several clients' logs, which stand one after the other. */
function noteOnEarlyTimes(
  events: readonly LogEvent[],
  times: readonly (number | undefined)[],
): string[] {
  return noteOn(
    events.filter((_, at) => (times[at] ?? Infinity) < (times[at - 1] ?? -Infinity)),
    'the index gives the order, although times go back in it',
    'leave the index out if the times are right',
  );
}

/** Gives a log that has only an order the times of its events. No time is earlier than the one before. */
export function withTimes(log: EventLog): EventLog {
  if (log.times !== undefined) return log;
  const times: number[] = [];
  for (const time of timesOf(log.events)) {
    if (time === undefined) {
      const note = 'not all events have a time, so each event counts as one unit of time';
      return { ...log, notes: [...log.notes, note] };
    }
    times.push(Math.max(time, times.at(-1) ?? time));
  }
  return { ...log, times };
}

const SIX_HOURS_MS = 6 * 3_600_000;

/** Times of day, `10:00:01`, count unless they are so far apart that midnight, or one o'clock of a 12-hour clock, may lie between them. */
function timesOf(events: readonly LogEvent[]): readonly (number | undefined)[] {
  const written = events.map(({ fields }) => fields['time']);
  if (!written.every((time) => typeof time === 'string' && /^\d\d?:\d\d:\d\d/.test(time)))
    return written.map(timeIn);
  const times = written.map((time) =>
    timeIn(`1970-01-01T${String(time).replace(/^\d:/, '0$&').replace(',', '.')}Z`),
  );
  const first = times[0] ?? 0;
  const isOneDay = times.every((time) => Math.abs((time ?? Infinity) - first) < SIX_HOURS_MS);
  return isOneDay ? times : [];
}

/** Reads a time: a number in any unit, or an ISO 8601 date, which becomes milliseconds. */
export function timeIn(value: unknown): number | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? value : undefined;
  if (typeof value !== 'string' || value.trim() === '') return undefined;
  const number = Number(value);
  if (Number.isFinite(number)) return number;
  const date = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/.test(value) ? Date.parse(value) : Number.NaN;
  if (Number.isNaN(date)) return undefined;
  // Date.parse drops these digits, and all operations of one millisecond would overlap.
  const belowMs = /:\d\d\.\d{3}(\d+)/.exec(value)?.[1] ?? '0';
  return date + Number(`0.${belowMs}`);
}
