import { SpaceFailure } from '../space/failure.ts';
import { emptyRow, hashOf, mix, reserve, type Row } from '../space/row.ts';
import { RowTable } from '../store/row-table.ts';

/**
 * Stores plain data and identifies it by integers: equal values have the same integer, different values
 * different ones. By default, the order of elements in a Map, a Set or an object does not matter.
 *
 * All equal values share the first stored one, so a change to it would corrupt many states; {@link
 * changedValue} detects that. (Freezing the values would prevent it, but V8 copies and spreads frozen
 * objects at half the speed.)
 */
export class InternedValues {
  /** Values without inner values. Their integers are odd, and those of objects even. */
  readonly #scalars = new Map<unknown, number>();
  readonly #scalarValues: unknown[] = [];
  readonly #composites = new RowTable();
  /**
   * The shared objects, by half their integer. Objects that occur only inside others are not stored.
   */
  readonly #compositeValues: unknown[] = [];
  /** The integers of the shared objects. Most values in a state are unchanged, and found here. */
  readonly #known = new Map<object, number>();
  /** Further objects for some integers. */
  readonly #copies = new Map<number, unknown[]>();
  /** A reusable row for each depth of nesting. */
  readonly #rows: Row[] = [];
  readonly #keepsOrder: boolean;
  #words = 0;

  /** @param options.keepsOrder values whose keys are in another order get another integer */
  constructor({ keepsOrder = false }: { readonly keepsOrder?: boolean } = {}) {
    this.#keepsOrder = keepsOrder;
  }

  /** An estimate of the memory that the values and tables take. */
  get bytes(): number {
    const values = this.#words * WORD_BYTES + this.#known.size * KNOWN_BYTES;
    return this.#composites.bytes + this.#scalars.size * SCALAR_BYTES + values;
  }

  /**
   * The integer of a value. Errors call the value `where`.
   *
   * @throws {SpaceFailure} for a function, a symbol, an instance of a class, or a value that contains
   * itself
   */
  part(value: unknown, where: string): number {
    if (typeof value !== 'object' || value === null) return this.#scalar(value, where);
    const known = this.#known.get(value);
    if (known !== undefined) return known;
    return this.#keep(value, this.#composite(value, where, 0));
  }

  /**
   * Like {@link part}, for a value derived from one with a known integer. Only the changed elements of
   * a list are looked up, which takes a quarter of the time for a list of seven.
   */
  partAfter(value: unknown, before: number, where: string): number {
    if (!Array.isArray(value) || (before & 1) === 1) return this.part(value, where);
    const old = this.#compositeValues[before >> 1];
    if (!Array.isArray(old) || old.length !== value.length) return this.part(value, where);
    const row = (this.#rows[0] ??= emptyRow());
    this.#composites.read(before >> 1, row);
    const { words } = row;
    let isChanged = false;
    for (let at = 0; at < value.length; at++) {
      const element: unknown = value[at];
      if (element === old[at]) continue;
      const part = this.#inner(element, where, 1);
      row.hash = (row.hash + mix(part, at + 1) - mix(words[at + 1] as number, at + 1)) | 0;
      words[at + 1] = part;
      isChanged = true;
    }
    return isChanged ? this.#keep(value, this.#add(row)) : before;
  }

  /** The number of shared values. */
  get shared(): number {
    return this.#known.size;
  }

  /** The value with this integer. */
  value(part: number): unknown {
    return (part & 1) === 1 ? this.#scalarValues[part >> 1] : this.#compositeValues[part >> 1];
  }

  /** Another object that equals {@link value}. It is always the same one for an `index`, and shares nothing with the others. */
  copy(part: number, index: number): unknown {
    let copies = this.#copies.get(part);
    if (copies === undefined) this.#copies.set(part, (copies = []));
    if (copies[index] === undefined) {
      const copy = structuredClone(this.value(part)) as object;
      copies[index] = copy;
      this.#known.set(copy, part);
    }
    return copies[index];
  }

  /**
   * The first shared value that has been changed since it was stored. Undefined if there is none. After
   * such a change, all results of the search are invalid.
   *
   * @param skipped leaves out so many of the oldest values
   */
  changedValue(skipped = 0): unknown {
    let at = 0;
    for (const [value, part] of this.#known) {
      if (at++ < skipped) continue;
      if (this.#composite(value, 'a state', 0) !== part) return value;
    }
    return undefined;
  }

  #keep(value: object, part: number): number {
    if (this.#compositeValues[part >> 1] === undefined) {
      this.#compositeValues[part >> 1] = value;
      this.#known.set(value, part);
    }
    return part;
  }

  #scalar(value: unknown, where: string): number {
    const known = this.#scalars.get(value);
    if (known !== undefined) return known;
    if (typeof value === 'function' || typeof value === 'symbol') {
      throw new SpaceFailure(`${where} holds a ${typeof value}.`, { hint: PLAIN });
    }
    const part = this.#scalarValues.length * 2 + 1;
    // -0 counts as 0, as in a Map.
    this.#scalarValues.push(value === 0 ? 0 : value);
    this.#scalars.set(value, part);
    return part;
  }

  #inner(value: unknown, where: string, depth: number): number {
    if (typeof value !== 'object' || value === null) return this.#scalar(value, where);
    return this.#known.get(value) ?? this.#composite(value, where, depth);
  }

  #composite(value: object, where: string, depth: number): number {
    if (depth === DEEPEST) {
      const hint = 'A state is a tree: keep a name or an index instead of the object.';
      throw new SpaceFailure(`${where} contains itself, or is nested too deeply.`, { hint });
    }
    const row = (this.#rows[depth] ??= emptyRow());
    row.length = 0;
    if (Array.isArray(value)) this.#sequence(value, ARRAY, where, depth, row);
    else if (value instanceof Set) this.#set(value, where, depth, row);
    else if (value instanceof Map) this.#map(value, where, depth, row);
    else if (isTypedArray(value)) {
      const kind = this.#scalar(value.constructor.name, where);
      this.#sequence(value, -kind, where, depth, row);
    } else this.#record(value, where, depth, row);
    row.hash = hashOf(row.words, row.length);
    return this.#add(row);
  }

  #add(row: Row): number {
    const before = this.#composites.size;
    const composite = this.#composites.add(row);
    if (composite === before) {
      this.#words += row.length;
      this.#compositeValues.push(undefined);
    }
    return composite * 2;
  }

  #sequence(
    value: { readonly [index: number]: unknown; readonly length: number },
    kind: number,
    where: string,
    depth: number,
    row: Row,
  ): void {
    const { length } = value;
    reserve(row, length + 1);
    row.words[0] = kind;
    for (let at = 0; at < length; at++)
      row.words[at + 1] = this.#inner(value[at], where, depth + 1);
    row.length = length + 1;
  }

  #set(value: ReadonlySet<unknown>, where: string, depth: number, row: Row): void {
    reserve(row, value.size + 1);
    row.words[0] = SET;
    let length = 1;
    for (const member of value) row.words[length++] = this.#inner(member, where, depth + 1);
    if (!this.#keepsOrder) row.words.subarray(1, length).sort();
    row.length = length;
  }

  #map(value: ReadonlyMap<unknown, unknown>, where: string, depth: number, row: Row): void {
    row.words[0] = MAP;
    row.length = 1;
    for (const [key, element] of value) {
      const name = this.#inner(key, where, depth + 1);
      insert(row, name, this.#inner(element, where, depth + 1), this.#keepsOrder);
    }
  }

  #record(value: object, where: string, depth: number, row: Row): void {
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype !== Object.prototype && prototype !== null) {
      const { name } = (value as { constructor: { name: string } }).constructor;
      throw new SpaceFailure(`${where} holds an instance of ${name}.`, { hint: PLAIN });
    }
    row.words[0] = RECORD;
    row.length = 1;
    for (const key in value) {
      const element = (value as Readonly<Record<string, unknown>>)[key];
      const name = this.#scalar(key, where);
      insert(row, name, this.#inner(element, where, depth + 1), this.#keepsOrder);
    }
  }
}

/** Whether an integer stands for an object, a list, a Map or a Set. */
export const isObjectPart = (part: number): boolean => (part & 1) === 0;

/** Inserts a pair at the end, or in the order of its key. Pairs are few and usually arrive in order. */
function insert(row: Row, key: number, element: number, isLast: boolean): void {
  reserve(row, row.length + 2);
  const { words } = row;
  let at = row.length;
  const first = isLast ? at : 1;
  for (; at > first && (words[at - 2] as number) > key; at -= 2) {
    words[at] = words[at - 2] as number;
    words[at + 1] = words[at - 1] as number;
  }
  words[at] = key;
  words[at + 1] = element;
  row.length += 2;
}

type TypedArray = Int8Array | Uint8Array | Int16Array | Uint16Array | Int32Array | Uint32Array;

function isTypedArray(value: object): value is TypedArray {
  return ArrayBuffer.isView(value) && !(value instanceof DataView);
}

// Integers of scalars are odd and positive, and typed arrays use their negatives, so these codes are
// free.
const ARRAY = 0;
const SET = 2;
const MAP = 4;
const RECORD = 6;

const DEEPEST = 100;
const PLAIN =
  'States are plain data: primitives, arrays, objects, Map, Set. Keep the data, and make functions of the file.';

// Measured with Node 20 on arrays of 7 short strings: the value, its entry in `#known`, and its slot
// among the values.
const WORD_BYTES = 8;
const KNOWN_BYTES = 100;
const SCALAR_BYTES = 80;
