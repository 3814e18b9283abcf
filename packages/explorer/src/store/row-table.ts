import { SpaceFailure } from '../space/failure.ts';
import { type Row, reserve } from '../space/row.ts';
import { Column } from './column.ts';

const SEGMENT_BITS = 16;
const SEGMENT = 1 << SEGMENT_BITS;
const MASK = SEGMENT - 1;

/** A row is stored after its length and its hash. */
const HEADER = 2;

const SHARD_BITS = 6;
/** In words. A slot takes two: the number of a row + 1, and its hash. */
const SMALLEST_SHARD = 16;
const MOST_ROWS = 0x7fff_fffe;

/**
 * Stores each distinct row once, and numbers the rows in the order of their arrival.
 *
 * A hash table with open addressing. Rows with equal hashes are compared word by word, so different
 * rows are never confused. The table consists of shards that grow independently: a single table would
 * need three times its memory while it grows.
 */
export class RowTable {
  /** The number of rows. */
  size = 0;
  readonly #segments: Int32Array[] = [];
  /** The position of the first free word over all segments. */
  #end = 0;
  readonly #starts = new Column();
  readonly #shards: Int32Array[] = [];
  readonly #used = new Int32Array(1 << SHARD_BITS);
  #tableBytes = 0;
  #rowBytes = 0;

  /** An empty table takes 4 KB. */
  constructor() {
    for (let shard = 0; shard < 1 << SHARD_BITS; shard++) {
      this.#shards.push(new Int32Array(SMALLEST_SHARD));
      this.#tableBytes += SMALLEST_SHARD * 4;
    }
  }

  /** The memory of all arrays, in bytes. */
  get bytes(): number {
    return this.#rowBytes + this.#tableBytes + this.#starts.bytes;
  }

  /** The number of a row, which is added if it is new. */
  add(row: Row): number {
    const shardIndex = row.hash >>> (32 - SHARD_BITS);
    let shard = this.#shards[shardIndex] as Int32Array;
    const slot = this.#slotOf(row, shard);
    const known = shard[slot] as number;
    if (known !== 0) return known - 1;
    const number = this.size;
    if (number >= MOST_ROWS) throw new RangeError('there is no room for more than 2^31 rows');
    this.#append(row);
    this.size++;
    shard[slot] = number + 1;
    shard[slot + 1] = row.hash;
    const used = (this.#used[shardIndex] ?? 0) + 1;
    this.#used[shardIndex] = used;
    // The shard is more than three quarters full; a slot takes two words.
    if (used * 8 > shard.length * 3) {
      shard = this.#doubled(shard);
      this.#shards[shardIndex] = shard;
    }
    return number;
  }

  /** The number of a row, or -1 if the table does not have it. */
  find(row: Row): number {
    const shard = this.#shards[row.hash >>> (32 - SHARD_BITS)] as Int32Array;
    return (shard[this.#slotOf(row, shard)] as number) - 1;
  }

  /** Copies a stored row into `into`. */
  read(number: number, into: Row): void {
    const start = this.#starts.at(number) >>> 0;
    const segment = this.#segments[start >>> SEGMENT_BITS] as Int32Array;
    let at = start & MASK;
    const length = segment[at++] as number;
    into.hash = segment[at++] as number;
    reserve(into, length);
    const { words } = into;
    for (let word = 0; word < length; word++) words[word] = segment[at++] as number;
    into.length = length;
  }

  /** A copy of the rows from `first` to `last`: of each its length, its hash and its words. */
  packed(first: number, last: number): Int32Array<ArrayBuffer> {
    const pieces: Int32Array[] = [];
    for (let number = first; number <= last; number++) {
      const start = this.#starts.at(number);
      const index = start >>> SEGMENT_BITS;
      while (number < last && this.#starts.at(number + 1) >>> SEGMENT_BITS === index) number++;
      const segment = this.#segments[index] as Int32Array;
      const lastAt = this.#starts.at(number) & MASK;
      pieces.push(segment.subarray(start & MASK, lastAt + HEADER + (segment[lastAt] as number)));
    }
    const words = new Int32Array(pieces.reduce((sum, { length }) => sum + length, 0));
    let at = 0;
    for (const piece of pieces) {
      words.set(piece, at);
      at += piece.length;
    }
    return words;
  }

  /** The slot of a row in its shard, or the free slot for it. */
  #slotOf(row: Row, shard: Int32Array): number {
    const { hash } = row;
    const mask = shard.length - 1;
    let slot = (hash << 1) & mask;
    for (;;) {
      const taken = shard[slot] as number;
      if (taken === 0) return slot;
      if (shard[slot + 1] === hash && this.#equals(taken - 1, row)) return slot;
      slot = (slot + 2) & mask;
    }
  }

  #equals(number: number, row: Row): boolean {
    const start = this.#starts.at(number) >>> 0;
    const segment = this.#segments[start >>> SEGMENT_BITS] as Int32Array;
    let at = start & MASK;
    const { words, length } = row;
    if (segment[at] !== length) return false;
    at += HEADER;
    for (let word = 0; word < length; word++) if (segment[at++] !== words[word]) return false;
    return true;
  }

  /** Stores a row within one segment. */
  #append(row: Row): void {
    const { words, length } = row;
    if (length + HEADER > SEGMENT) {
      throw new SpaceFailure(
        `A list, a Map, a Set or a state of ${length} parts is too large: at most ${SEGMENT - HEADER}.`,
        { hint: 'A model is explored with a few of everything: make it smaller.' },
      );
    }
    let at = this.#end & MASK;
    if (
      this.#segments.length === 0 ||
      at + length + HEADER > SEGMENT ||
      this.#end === this.#room()
    ) {
      // A position has 32 bits. A search takes this error for its bound on memory.
      if (this.#room() === 2 ** 32) throw new RangeError('allocation failed: rows fill 16 GiB');
      this.#end = this.#room();
      at = 0;
      this.#segments.push(new Int32Array(SEGMENT));
      this.#rowBytes += SEGMENT * 4;
    }
    const segment = this.#segments[this.#end >>> SEGMENT_BITS] as Int32Array;
    this.#starts.push(this.#end | 0);
    segment[at++] = length;
    segment[at++] = row.hash;
    for (let word = 0; word < length; word++) segment[at++] = words[word] as number;
    this.#end += length + HEADER;
  }

  #room(): number {
    return this.#segments.length * SEGMENT;
  }

  #doubled(shard: Int32Array): Int32Array {
    const larger = new Int32Array(shard.length * 2);
    const mask = larger.length - 1;
    for (let from = 0; from < shard.length; from += 2) {
      const taken = shard[from] as number;
      if (taken === 0) continue;
      const hash = shard[from + 1] as number;
      let slot = (hash << 1) & mask;
      while (larger[slot] !== 0) slot = (slot + 2) & mask;
      larger[slot] = taken;
      larger[slot + 1] = hash;
    }
    this.#tableBytes += (larger.length - shard.length) * 4;
    return larger;
  }
}
