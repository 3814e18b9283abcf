import type { Encoded, EncodedFields } from '@netsplit/simulator/trace';
import { valueText } from '../value-text.ts';
import { isObject } from './role.ts';

/** A replicated log in a node's state. */
export interface NodeLog {
  /** The latest entries, with their index from 1. Earlier ones are left out. */
  readonly entries: readonly LogEntry[];
  /** The index of the first of these entries. If there are none, the index that the next entry will have. */
  readonly first: number;
  /** The index of the last committed entry; undefined if the state does not show it. */
  readonly committed: number | undefined;
}

export interface LogEntry {
  readonly index: number;
  readonly term: number;
  /** A short text of the entry. */
  readonly text: string;
  /** Whether the entry changes nothing. A leader begins its term with such an entry. */
  readonly isNoOp: boolean;
}

const TERM = /^(term|view|epoch|ballot)$/i;
const LOG = /log|entries|journal/i;
/** An empty `backlog` must not hide a log of another name. */
const PLAIN_LOG = /^(log|entries)$/i;
/** Votes and promises have terms too. These fields tell them from entries. */
const OF_MESSAGE = /^(from|sender|voter|signature|digest)$/i;
const COMMITTED = /^commit(ted)?(_?(index|length|number))?$/i;
const COMPACTED = /^(snapshot|base|offset|last_?included)_?index$/i;
const IN_SNAPSHOT = /^snapshot\.(last_?)?index$/i;
const INDEX = /^(index|slot|position)$/i;
const NAMING = /^(kind|type|op|command)$/i;
const NO_OP = /^no[-_ ]?op$/i;
const DEEPEST = 3;
const MOST_ENTRIES = 12;

/**
 * Finds a log by its shape, since each student names the field differently: a list of entries that each have a
 * term. A list that is called a log counts first. A node without such a list has no log.
 */
export function logOf(state: EncodedFields): NodeLog | undefined {
  let named: readonly Encoded[] | undefined;
  let unnamed: readonly Encoded[] | undefined;
  let empty: readonly Encoded[] | undefined;
  let committed: number | undefined;
  let compacted: number | undefined;
  const look = (fields: EncodedFields, depth: number, owner: string): void => {
    for (const [name, value] of Object.entries(fields)) {
      if (typeof value === 'number') {
        if (COMMITTED.test(name)) committed ??= value;
        if (COMPACTED.test(name)) compacted = value;
        else if (IN_SNAPSHOT.test(`${owner}.${name}`)) compacted ??= value;
      } else if (Array.isArray(value)) {
        if (LOG.test(name)) {
          const isEmptyLog = value.length === 0 && PLAIN_LOG.test(name);
          if ((isEmptyLog || isLog(value)) && (named ?? []).length === 0) named = value;
          if (value.length === 0) empty = value;
        } else if (isLog(value) && isObject(value[0]) && 'term' in value[0]) {
          unnamed ??= value;
        }
      } else if (isObject(value) && depth < DEEPEST) {
        look(value, depth + 1, name);
      }
    }
  };
  look(state, 1, '');
  const list = named ?? unnamed ?? empty;
  if (list === undefined) return undefined;
  // Some logs begin with an entry of term 0, so that the first real one has index 1.
  const isPadded = termOf(list[0]) === 0;
  const own = isObject(list[0]) ? list[0]['index'] : undefined;
  const before = typeof own === 'number' ? own : (compacted ?? 0) + (isPadded ? 0 : 1);
  const first = Math.max(isPadded ? 1 : 0, list.length - MOST_ENTRIES);
  const entries = list.slice(first).map((item, at) => ({
    index: before + first + at,
    term: termOf(item) ?? 0,
    text: valueText(item),
    isNoOp: isNoOp(item),
  }));
  return { entries, first: before + first, committed };
}

/** The entries that an event removed or replaced in a node's log, except entries that are now part of a snapshot. */
export function lostBetween(before: EncodedFields, after: EncodedFields): readonly LogEntry[] {
  const log = logOf(after);
  if (log === undefined) return [];
  return (logOf(before)?.entries ?? []).filter(
    (entry) => entry.index >= log.first && !hasEntry(log, entry),
  );
}

/** Whether a log has an entry: two with the same index and term are the same. */
export function hasEntry({ entries }: NodeLog, { index, term }: LogEntry): boolean {
  return entries.some((entry) => entry.index === index && entry.term === term);
}

/** Whether a list is a log. Its entries are alike, so that checking the first and the last is enough. */
function isLog(list: readonly Encoded[]): boolean {
  return [list[0], list.at(-1)].every((item) => termOf(item) !== undefined && !isMessage(item));
}

function isMessage(item: Encoded | undefined): boolean {
  if (!isObject(item) || 'command' in item) return false;
  return Object.keys(item).some((name) => OF_MESSAGE.test(name));
}

function termOf(item: Encoded | undefined): number | undefined {
  if (!isObject(item)) return undefined;
  const [, term] = Object.entries(item).find(([name]) => TERM.test(name)) ?? [];
  return typeof term === 'number' ? term : undefined;
}

/** Whether an entry says that it is a no-op, or has nothing but its term. */
function isNoOp(item: Encoded): boolean {
  if (!isObject(item)) return false;
  const others = Object.entries(item).filter(([name]) => !TERM.test(name) && !INDEX.test(name));
  return others.every(([, value]) => value === null) || isNamedNoOp(item);
}

function isNamedNoOp(fields: EncodedFields): boolean {
  return Object.entries(fields).some(
    ([name, value]) =>
      NAMING.test(name) && (isObject(value) ? isNamedNoOp(value) : NO_OP.test(String(value))),
  );
}
