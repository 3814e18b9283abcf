// The two threads exchange rows in lists of integers.

import { emptyRow, reserve, type Row } from '../../space/row.ts';

export class WordWriter {
  readonly #written = emptyRow(1 << 14);

  /** The number of words so far. Setting it takes words back. */
  get length(): number {
    return this.#written.length;
  }

  set length(length: number) {
    this.#written.length = length;
  }

  word(word: number): void {
    reserve(this.#written, this.#written.length + 1);
    this.#written.words[this.#written.length++] = word;
  }

  row({ words, length, hash }: Row): void {
    let at = this.#written.length;
    reserve(this.#written, at + length + 2);
    const into = this.#written.words;
    into[at++] = length;
    into[at++] = hash;
    for (let word = 0; word < length; word++) into[at++] = words[word] as number;
    this.#written.length = at;
  }

  /** Returns a copy of the words, and begins again. */
  take(): Int32Array<ArrayBuffer> {
    const words = this.#written.words.slice(0, this.length);
    this.length = 0;
    return words;
  }
}

export class WordReader {
  readonly #words: Int32Array;
  #at = 0;

  constructor(words: Int32Array) {
    this.#words = words;
  }

  get isDone(): boolean {
    return this.#at >= this.#words.length;
  }

  word(): number {
    return this.#words[this.#at++] as number;
  }

  row(into: Row): void {
    const from = this.#words;
    let at = this.#at;
    const length = from[at++] as number;
    into.hash = from[at++] as number;
    reserve(into, length);
    const { words } = into;
    for (let word = 0; word < length; word++) words[word] = from[at++] as number;
    into.length = length;
    this.#at = at;
  }
}
