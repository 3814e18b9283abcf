import {
  briefState,
  CLASS_KEY,
  entriesOf,
  fieldName,
  membersOf,
  tagOf,
  type Encoded,
  type EncodedFields,
  type NodeState,
  type PathStep,
} from '@netsplit/simulator/trace';
import { classOf } from './instance.ts';

/** A row of a node's state: a field, or a part of its value. */
export interface StateRow {
  /** Identifies the row in all states of its node, so that a folded row stays folded. */
  readonly path: string;
  /** The steps from the node's fields to the value. */
  readonly steps: readonly PathStep[];
  readonly depth: number;
  readonly name: string;
  readonly value: string;
  /** The value before the event; undefined if the event did not change it. */
  readonly before: string | undefined;
  readonly change: 'none' | 'inside' | 'changed' | 'added' | 'removed';
  /** Whether it has rows below it when it is open. */
  readonly hasInside: boolean;
  readonly isOpen: boolean;
}

type Part = readonly [name: string, value: Encoded, step: PathStep];

/** Longer values are folded into rows. */
const SHORT = 44;

/**
 * A node's fields as rows, with what the event changed. Unless `isOpen` decides otherwise, only values with a
 * changed part are open.
 */
export function stateRows(
  before: NodeState,
  after: EncodedFields,
  isOpen: (path: string) => boolean | undefined,
): readonly StateRow[] {
  const rows: StateRow[] = [];
  addParts(rows, before ?? undefined, after, { path: '', steps: [] }, isOpen);
  return rows;
}

function addParts(
  rows: StateRow[],
  before: Encoded | undefined,
  after: Encoded,
  parent: { readonly path: string; readonly steps: readonly PathStep[] },
  isOpen: (path: string) => boolean | undefined,
): void {
  const old = new Map(
    (before === undefined ? [] : partsOf(before)).map((part) => [part[0], part] as const),
  );
  const depth = parent.steps.length;
  const now = partsOf(after);
  // Without an earlier state, no field is marked as new: at the start of a node, all would be.
  const isComparable = before !== undefined;
  for (const [name, value, step] of now) {
    const was = old.get(name)?.[1];
    const path = `${parent.path}/${name}`;
    const steps = [...parent.steps, step];
    const isSame = !isComparable || (was !== undefined && same(was, value));
    const isInside = !isSame && was !== undefined && isLike(was, value);
    const inside = isDeep(value) || isInside;
    const open = inside && (isOpen(path) ?? isInside);
    const change = isSame ? 'none' : was === undefined ? 'added' : isInside ? 'inside' : 'changed';
    const isReplaced = change === 'changed' || (change === 'inside' && !open);
    rows.push({
      path,
      steps,
      depth,
      name,
      value: open ? (classOf(value) ?? sizeOf(value)) : briefState(value, inside ? 1 : 2),
      before: isReplaced && was !== undefined ? briefState(was, isDeep(was) ? 1 : 2) : undefined,
      change,
      hasInside: inside,
      isOpen: open,
    });
    if (open) {
      const inside = isComparable ? (was ?? value) : undefined;
      addParts(rows, inside, value, { path, steps }, isOpen);
    }
  }
  for (const [name, was, step] of old.values()) {
    if (now.some(([other]) => other === name)) continue;
    rows.push({
      path: `${parent.path}/${name}`,
      steps: [...parent.steps, step],
      depth,
      name,
      value: '',
      before: briefState(was),
      change: 'removed',
      hasInside: false,
      isOpen: false,
    });
  }
}

function partsOf(value: Encoded): readonly Part[] {
  if (Array.isArray(value)) return (value as Encoded[]).map((part, at) => [`[${at}]`, part, at]);
  if (typeof value !== 'object' || value === null) return [];
  const tag = tagOf(value);
  if (tag === '$map')
    return entriesOf(value).map(([key, part]) => [`[${briefState(key, 0)}]`, part, { key }]);
  if (tag === '$set')
    return membersOf(value).map((member) => [briefState(member, 1), true, { member }]);
  if (tag !== undefined) return [];
  return Object.entries(value)
    .filter(([name]) => name !== CLASS_KEY)
    .map(([name, part]) => [fieldName(name), part, name]);
}

/**
 * Whether both are lists, Maps or objects with several parts, or with one that a row cannot show. Then only the changed parts are marked, not
 * the whole value.
 */
function isLike(was: Encoded, value: Encoded): boolean {
  if (Array.isArray(was) !== Array.isArray(value) || tagOf(was) !== tagOf(value)) return false;
  if (classOf(was) !== classOf(value)) return false;
  if (tagOf(value) === '$set' || partsOf(was).length === 0) return false;
  return partsOf(value).length > 1 || isDeep(value);
}

/** Whether a value has parts that its own row does not show completely. */
function isDeep(value: Encoded): boolean {
  if (typeof value !== 'object' || value === null || partsOf(value).length === 0) return false;
  if (tagOf(value) === '$set') return false;
  const text = briefState(value);
  return text.length > SHORT || /…|items?\]|of \d/.test(text);
}

function sizeOf(value: Encoded): string {
  const { length } = partsOf(value);
  const noun = Array.isArray(value) ? 'item' : tagOf(value) === '$map' ? 'entry' : 'field';
  if (length === 1) return `1 ${noun}`;
  return `${length} ${noun === 'entry' ? 'entries' : `${noun}s`}`;
}

/** Parts that did not change are the same object in both states, so that `===` decides most comparisons. */
function same(a: Encoded, b: Encoded): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

/** The rows that changed, or that have a text in their names or values, or both, as the user chose. */
export function rowsWanted(
  rows: readonly StateRow[],
  filter: string,
  isOnlyChanged: boolean,
): readonly StateRow[] {
  const text = filter.trim().toLowerCase();
  if (text === '' && !isOnlyChanged) return rows;
  const isWanted = (row: StateRow): boolean =>
    (!isOnlyChanged || row.change !== 'none') &&
    (row.path.toLowerCase().includes(text) || row.value.toLowerCase().includes(text));
  const wanted = rows.filter(isWanted).map(({ path }) => path);
  // Rows that match keep the rows above them, for context.
  return rows.filter((row) =>
    wanted.some((path) => path === row.path || path.startsWith(`${row.path}/`)),
  );
}
