/** A state as a row of 32-bit integers. Rows are reused: copy the words that you want to keep. */
export interface Row {
  /** At least `length` words. The words after those are undefined. */
  words: Int32Array;
  length: number;
  /** A hash of the words: see {@link mix}. */
  hash: number;
}

/** An empty row with room for `capacity` words. */
export function emptyRow(capacity = 16): Row {
  return { words: new Int32Array(capacity), length: 0, hash: 0 };
}

/** Whether two rows have the same words. */
export function isSameRow(one: Row, other: Row): boolean {
  if (one.hash !== other.hash || one.length !== other.length) return false;
  return one.words.subarray(0, one.length).every((word, at) => word === other.words[at]);
}

/** Makes room for `length` words. Existing words are kept. */
export function reserve(row: Row, length: number): void {
  if (row.words.length >= length) return;
  const words = new Int32Array(Math.max(length, row.words.length * 2));
  words.set(row.words);
  row.words = words;
}

/**
 * The contribution of `word` in `column` to a row's hash. The hash is the sum of all contributions, so
 * it can be updated when one word changes. For words whose order does not matter, use the same column.
 */
export function mix(word: number, column: number): number {
  let x = Math.imul(word ^ Math.imul(column + 1, 0x9e3779b1), 0x7feb352d);
  x = Math.imul(x ^ (x >>> 15), 0x846ca68b);
  return x ^ (x >>> 16);
}

/** The hash of a row in which the order of words matters. */
export function hashOf(words: Int32Array, length: number): number {
  let hash = 0;
  for (let column = 0; column < length; column++)
    hash = (hash + mix(words[column] ?? 0, column)) | 0;
  return hash;
}
