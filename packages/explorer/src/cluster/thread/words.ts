// The two threads exchange rows in lists of integers. A row is its length, its hash and its words.

import { reserve, type Row } from '../../space/row.ts';

const HEADER = 2;

export class WordWriter {
  /** The position of the next word. Setting it takes words back. */
  at: number;
  readonly #words: Int32Array;

  constructor(words: Int32Array, at: number) {
    this.#words = words;
    this.at = at;
  }

  /** Whether there is room for a row and so many further words. */
  fits({ length }: Row, further: number): boolean {
    return this.at + HEADER + length + further <= this.#words.length;
  }

  word(word: number): void {
    this.#words[this.at++] = word;
  }

  row({ words, length, hash }: Row): void {
    const into = this.#words;
    let { at } = this;
    into[at++] = length;
    into[at++] = hash;
    for (let word = 0; word < length; word++) into[at++] = words[word] as number;
    this.at = at;
  }
}

export class WordReader {
  /** The position of the next word. */
  at: number;
  readonly #words: Int32Array;

  constructor(words: Int32Array, at: number) {
    this.#words = words;
    this.at = at;
  }

  word(): number {
    return this.#words[this.at++] as number;
  }

  row(into: Row): void {
    const from = this.#words;
    let { at } = this;
    const length = from[at++] as number;
    into.hash = from[at++] as number;
    reserve(into, length);
    const { words } = into;
    for (let word = 0; word < length; word++) words[word] = from[at++] as number;
    into.length = length;
    this.at = at;
  }

  /** Skips a row, and returns its hash. */
  hash(): number {
    const { at } = this;
    this.at += HEADER + (this.#words[at] as number);
    return this.#words[at + 1] as number;
  }
}
