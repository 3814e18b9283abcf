import { diff } from '../state/diff.ts';
import type { Patch, PathStep } from '../state/patch.ts';
import type { Encoded } from '../state/encode.ts';
import { fieldName, membersOf, tagOf, valueAt } from '../state/encoded.ts';
import { interruptedBefore, stateBefore } from './state-before.ts';
import type { Trace, TraceEvent } from './trace.ts';
import { briefState } from './wording.ts';

/** One change in a node's state. */
export interface StateChange {
  /** The changed value as code would write it: `sessions.get(c1).next`. */
  readonly label: string;
  /**
   * `resized`: an array gained or lost items, or a Set several members. `before` and `after` are then
   * sizes.
   */
  readonly kind: 'changed' | 'added' | 'removed' | 'resized';
  readonly before: Encoded | undefined;
  readonly after: Encoded | undefined;
}

/**
 * The changes that an event made to its node's state, in the order of the fields. Empty for the start
 * of a node, and if the states are unknown.
 */
export function changesOf(event: TraceEvent, trace: Trace): readonly StateChange[] {
  if (event.kind === 'start' || event.state === undefined) return [];
  const before = trace.stateAt(event.n - 1).get(event.node);
  const after = trace.stateAt(event.n).get(event.node);
  if (before === undefined || before === null || after === undefined || after === null) return [];
  return changesIn(event.state, before, after);
}

/**
 * The differences between a node's last recorded state before a crash and its state after the restart. Empty for other events
 * than a restart, and if the states are unknown.
 */
export function changesAcrossCrash(restart: TraceEvent, trace: Trace): readonly StateChange[] {
  if (restart.kind !== 'start' || restart.state === undefined) return [];
  const before = stateBefore(restart, trace);
  const after = trace.stateAt(restart.n).get(restart.node);
  if (before === undefined || before === null || after === undefined || after === null) return [];
  return changesIn(diff(before, after), before, after);
}

const MOST_OF_A_RESTART = 3;

/**
 * The first changes across a crash, for the end of a restart's sentence: `; before and after the crash: promised 14 → 6`. Empty
 * without changes.
 */
export function restartClause(
  changes: readonly StateChange[],
  restart: TraceEvent,
  trace: Trace,
): string {
  if (changes.length === 0) return '';
  const shown = changes.slice(0, MOST_OF_A_RESTART).map((one) => changeSentence(one));
  const more = changes.length - shown.length;
  const interrupted = interruptedBefore(restart, trace);
  const times = interrupted ? `before #${interrupted.n} and now` : 'before and after the crash';
  return `; ${times}: ${shown.join(', ')}${more > 0 ? `, ${more} more` : ''}`;
}

function changesIn(patch: Patch, before: Encoded, after: Encoded): readonly StateChange[] {
  const changes = new Map<string, StateChange>();
  let paths = patch.map(([path]) => arrayOf(path, before) ?? path);
  for (const array of resizedArrays(patch, before)) {
    const others = paths.filter((path) => !isInside(path, array));
    const isMany = paths.length - others.length > FEW_CHANGES;
    if (isMany && hasOnlyMoved(valueAt(before, array), valueAt(after, array))) paths = others;
  }
  const isOneOfMany = amongMembers(paths);
  for (const path of paths) {
    const changed = isOneOfMany(path) ? path.slice(0, -1) : path;
    const label = labelOf(changed);
    if (!changes.has(label)) changes.set(label, change(label, changed, before, after));
  }
  return withNewKindsFirst([...changes.values()]);
}

/** If an object gets another `kind`, the fields that it loses with the old one say little. They come last. */
function withNewKindsFirst(changes: readonly StateChange[]): readonly StateChange[] {
  const ownerOf = ({ label }: StateChange): string => label.slice(0, label.lastIndexOf('.') + 1);
  const owners = new Set(
    changes.filter(({ kind, label }) => kind === 'changed' && label.endsWith('.kind')).map(ownerOf),
  );
  if (owners.size === 0) return changes;
  const isLost = (one: StateChange): boolean => one.kind === 'removed' && owners.has(ownerOf(one));
  return [...changes.filter((one) => !isLost(one)), ...changes.filter(isLost)];
}

/** So many changes inside a resized array are told one by one: they show which item came or went. */
const FEW_CHANGES = 2;

/** A longer list of arrays would cost the square of the patch, and a sentence has room for only a few. */
const MOST_ARRAYS = 8;

function resizedArrays(patch: Patch, before: Encoded): readonly (readonly PathStep[])[] {
  const arrays = patch.map(([path]) => arrayOf(path, before)).filter((path) => path !== undefined);
  return [...new Map(arrays.map((path) => [JSON.stringify(path), path])).values()].slice(
    0,
    MOST_ARRAYS,
  );
}

function isInside(path: readonly PathStep[], array: readonly PathStep[]): boolean {
  return (
    path.length > array.length &&
    JSON.stringify(path.slice(0, array.length)) === JSON.stringify(array)
  );
}

/** Whether the longer array has all items of the shorter one, in their order: after `shift`, each index holds another item. */
function hasOnlyMoved(before: Encoded | undefined, after: Encoded | undefined): boolean {
  if (!Array.isArray(before) || !Array.isArray(after)) return false;
  const [shorter, longer] = before.length < after.length ? [before, after] : [after, before];
  const texts = shorter.map((item) => JSON.stringify(item));
  let found = 0;
  for (const item of longer) if (JSON.stringify(item) === texts[found]) found += 1;
  return found === texts.length;
}

/** Returns a function that tells whether several members of a path's Set changed. They are then reported as one change. */
function amongMembers(
  paths: readonly (readonly PathStep[])[],
): (path: readonly PathStep[]) => boolean {
  const setOf = (path: readonly PathStep[]): string | undefined =>
    isMember(path.at(-1)) ? JSON.stringify(path.slice(0, -1)) : undefined;
  const counts = new Map<string | undefined, number>();
  for (const set of paths.map(setOf)) {
    if (set !== undefined) counts.set(set, (counts.get(set) ?? 0) + 1);
  }
  return (path) => (counts.get(setOf(path)) ?? 0) > 1;
}

function isMember(step: PathStep | undefined): boolean {
  return typeof step === 'object' && 'member' in step;
}

function change(
  label: string,
  path: readonly PathStep[],
  oldFields: Encoded,
  newFields: Encoded,
): StateChange {
  const before = valueAt(oldFields, path);
  const after = valueAt(newFields, path);
  if (before === undefined) return { label, kind: 'added', before, after };
  if (after === undefined) return { label, kind: 'removed', before, after };
  if (Array.isArray(before) && Array.isArray(after) && before.length !== after.length) {
    return { label, kind: 'resized', before: before.length, after: after.length };
  }
  if (tagOf(before) === '$set' && tagOf(after) === '$set') {
    const sizes = [membersOf(before).length, membersOf(after).length] as const;
    if (sizes[0] !== sizes[1]) return { label, kind: 'resized', before: sizes[0], after: sizes[1] };
  }
  return { label, kind: 'changed', before, after };
}

/** The path of the array whose length a step changed. Undefined for other steps. */
function arrayOf(path: readonly PathStep[], before: Encoded): readonly PathStep[] | undefined {
  const step = path.at(-1);
  const parent = path.slice(0, -1);
  if (typeof step !== 'number' && step !== 'length') return undefined;
  const array = valueAt(before, parent);
  if (!Array.isArray(array)) return undefined;
  return step === 'length' || step >= array.length ? parent : undefined;
}

function labelOf(path: readonly PathStep[]): string {
  let label = '';
  for (const step of path) {
    if (typeof step === 'number') label += `[${step}]`;
    else if (typeof step === 'string') label = withField(label, fieldName(step));
    else if ('key' in step) label += `[${briefState(step.key, 0)}]`;
    else label += ` ∋ ${briefState(step.member, 1)}`;
  }
  return label;
}

function withField(label: string, name: string): string {
  if (label === '') return name;
  return /^\S+$/.test(name) ? `${label}.${name}` : `${label}[${JSON.stringify(name)}]`;
}

/** A short description: `count 4 → 5`. */
export function changeSentence({ label, kind, before, after }: StateChange): string {
  switch (kind) {
    case 'changed': {
      const [was, is] = [briefState(before, 1), briefState(after, 1)];
      // The short forms may hide the difference.
      return was === is ? `${label} changed (${is})` : `${label} ${was} → ${is}`;
    }
    case 'resized':
      return `${label} ${String(before)} → ${String(after)} items`;
    case 'added':
      return label.includes(' ∋ ')
        ? label.replace(' ∋ ', ' + ')
        : `${label} = ${briefState(after, 1)}`;
    case 'removed':
      return label.includes(' ∋ ') ? label.replace(' ∋ ', ' − ') : `${label} removed`;
  }
}
