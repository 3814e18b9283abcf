import { compare } from './diff.ts';
import { encode, encodeFields, type Encoded } from './encode.ts';
import { encodeAfter, encodeFieldsAfter } from './encode-after.ts';
import { fieldsOfInstance } from './instance.ts';
import { kindOf } from './kind.ts';
import type { Patch, PatchEntry, PathStep } from './patch.ts';
import { setOwner } from './owner.ts';
import { StateError } from './state-error.ts';

type Fields = Record<string, Encoded>;
type EncodedEntry = [key: Encoded, value: Encoded];

/**
 * The encoded fields of a node, which follow the node from event to event.
 *
 * `update` changes the encoding in place. To copy a state of 10,000 keys for each event takes ten times
 * longer than to look for the keys that changed.
 */
export class TrackedFields {
  #encoded: Fields;
  /** The path of the value that is being compared. */
  readonly #path: PathStep[] = [];
  #patch: PatchEntry[] = [];

  /** @throws {StateError} naming the field that is not plain data */
  constructor(fields: Readonly<Record<string, unknown>>) {
    this.#encoded = encodeFields(fields);
  }

  /** Valid until the next update. */
  get encoded(): Readonly<Fields> {
    return this.#encoded;
  }

  /**
   * Encodes the node's present fields. Returns the same changes as `diff` of the old and the new
   * encoding. They are valid until the next update.
   *
   * @throws {StateError} naming the field that is not plain data
   */
  update(fields: Readonly<Record<string, unknown>>): Patch {
    this.#patch = [];
    try {
      setOwner(fields);
      if (!this.#updateFields(fields, this.#encoded)) {
        this.#encoded = this.#replace(this.#encoded, encodeFieldsAfter(fields, this.#encoded));
      }
    } catch (error) {
      this.#path.length = 0;
      // This pass has no names for errors. `encodeFields` finds the path and throws.
      if (error instanceof StateError) encodeFields(fields);
      throw error;
    } finally {
      setOwner(undefined);
    }
    return this.#patch;
  }

  /** Updates the encoded value at `at` of its container, an array or an object. */
  #updateChild<Key extends string | number>(
    container: Record<Key, Encoded>,
    at: Key,
    value: unknown,
    step: PathStep,
  ): void {
    const old = container[at];
    // 0 also equals -0, which is encoded differently.
    if (value === old && value !== 0) return;
    this.#path.push(step);
    if (!this.#updateInPlace(value, old)) {
      container[at] = this.#replace(old, encodeAfter(value, old));
    }
    this.#path.pop();
  }

  /** Returns false, and changes nothing, if the value needs a new encoding. */
  #updateInPlace(value: unknown, old: Encoded): boolean {
    if (typeof value !== 'object' || value === null) return false;
    if (typeof old !== 'object' || old === null) return false;
    switch (kindOf(value)) {
      case 'array':
        return Array.isArray(old) && this.#updateArray(value as unknown[], old as Encoded[]);
      case 'fields':
        return !Array.isArray(old) && this.#updateFields(value as Fields, old as Fields);
      case 'instance':
        return !Array.isArray(old) && this.#updateFields(fieldsOfInstance(value), old as Fields);
      case 'map':
        return this.#updateMap(value as Map<unknown, unknown>, (old as Fields)['$map']);
      default:
        return false;
    }
  }

  #updateArray(list: readonly unknown[], old: Encoded[]): boolean {
    if (list.length < old.length) {
      this.#patch.push([[...this.#path, 'length'], list.length]);
      old.length = list.length;
    }
    const { length } = old;
    for (let at = 0; at < length; at++) this.#updateChild(old, at, list[at], at);
    for (let at = length; at < list.length; at++) old.push(this.#add(list[at], at));
    return true;
  }

  /** Updates an object whose old fields are still there, in the same order. */
  #updateFields(fields: Readonly<Record<string, unknown>>, old: Fields): boolean {
    const names = Object.keys(fields);
    const oldNames = Object.keys(old);
    for (let at = 0; at < oldNames.length; at++) if (oldNames[at] !== names[at]) return false;
    // `encode` writes these names differently.
    if (names.some((name) => name.charCodeAt(0) === DOLLAR || name === '__proto__')) return false;
    for (let at = 0; at < names.length; at++) {
      const name = names[at] as string;
      if (at < oldNames.length) this.#updateChild(old, name, fields[name], name);
      else old[name] = this.#add(fields[name], name);
    }
    return true;
  }

  /** Updates a Map whose old keys are still there, in the same order. No key may be an object. */
  #updateMap(map: ReadonlyMap<unknown, unknown>, old: Encoded | undefined): boolean {
    if (!Array.isArray(old)) return false;
    const entries = old as EncodedEntry[];
    const { length } = entries;
    if (map.size < length) return false;
    let at = 0;
    for (const key of map.keys()) {
      const entry = entries[at++];
      if (entry === undefined ? !isOwnEncoding(key) : entry[0] !== key) return false;
    }
    at = 0;
    for (const [key, value] of map) {
      const entry = entries[at++];
      if (entry === undefined) {
        entries.push([key as Encoded, this.#add(value, { key: key as Encoded })]);
      } else if (value !== entry[1] || value === 0) {
        this.#updateChild(entry, 1, value, { key: entry[0] });
      }
    }
    return true;
  }

  #add(value: unknown, step: PathStep): Encoded {
    const encoded = encode(value, '', []);
    this.#patch.push([[...this.#path, step], encoded]);
    return encoded;
  }

  #replace<Value extends Encoded>(old: Encoded, now: Value): Value {
    if (now !== old) compare(old, now, [...this.#path], this.#patch);
    return now;
  }
}

const DOLLAR = 0x24;

/** Whether `encode` leaves a key as it is. */
function isOwnEncoding(key: unknown): boolean {
  return typeof key === 'string' || typeof key === 'boolean' || Number.isFinite(key);
}
