import type { Fingerprint } from './fingerprint.ts';

/** The fingerprint of a submission to compare. */
export interface Compared {
  readonly student: string;
  /** The student or group. Members of a group are one author. */
  readonly group?: string;
  /** For past submissions, their term or folder: `2025-autumn`. */
  readonly term?: string;
  readonly print: Fingerprint;
}

/** A key that the submissions of one student or group share. */
export function authorOf({ student, group }: Compared): string {
  return group === undefined || group === '' ? `student ${student}` : `group ${group}`;
}

/** Least number of authors that make a hash common. In a small class a fifth may be only two friends. */
const COMMON_LEAST = 8;
/** Least number of common hashes for a closer comparison. */
const LEAST_HASHES = 5;

/**
 * An inverted index from hashes to submissions. It finds candidate pairs without comparing every submission
 * with every other.
 */
export class SharedHashes {
  readonly #all: readonly Compared[];
  readonly #inClass: number;
  /** A number for each author: a student, or a group. */
  readonly #authors: Int32Array;
  /** For each hash the submissions with it, in their order. */
  readonly #holders = new Map<number, number[]>();
  readonly #common = new Set<number>();

  constructor(submissions: readonly Compared[], past: readonly Compared[], commonShare: number) {
    this.#all = [...submissions, ...past];
    this.#inClass = submissions.length;
    const numbers = new Map<string, number>();
    this.#authors = Int32Array.from(this.#all, (submission) => {
      const author = authorOf(submission);
      const known = numbers.get(author) ?? numbers.size;
      numbers.set(author, known);
      return known;
    });
    this.#index();
    this.#findCommon(commonShare);
  }

  /** Whether so many authors have a hash that it proves nothing: the lab or the language requires it. */
  isCommon(hash: number): boolean {
    return this.#common.has(hash);
  }

  /** Pairs to compare closely. The first of a pair is of the class; the authors differ. */
  *pairs(leastShare: number): Iterable<readonly [one: Compared, other: Compared, isPast: boolean]> {
    const count = this.#all.length;
    const shared = new Uint32Array(this.#inClass * count);
    const own = new Uint32Array(count);
    for (const [hash, holders] of this.#holders) {
      if (this.#common.has(hash)) continue;
      for (const [place, one] of holders.entries()) {
        own[one] = (own[one] ?? 0) + 1;
        // Past submissions come last, and are not compared with each other.
        if (one >= this.#inClass) continue;
        const row = one * count;
        for (let at = place + 1; at < holders.length; at++) {
          const cell = row + (holders[at] ?? 0);
          shared[cell] = (shared[cell] ?? 0) + 1;
        }
      }
    }
    for (const [one, first] of this.#all.slice(0, this.#inClass).entries()) {
      for (let other = one + 1; other < count; other++) {
        const hashes = shared[one * count + other] ?? 0;
        if (hashes < LEAST_HASHES || this.#authors[one] === this.#authors[other]) continue;
        // Require half of the wanted share: repeated hashes are counted once here.
        const least = (leastShare / 2) * Math.min(own[one] ?? 0, own[other] ?? 0);
        const second = this.#all[other];
        if (hashes < least || second === undefined || first.student === second.student) continue;
        yield [first, second, other >= this.#inClass];
      }
    }
  }

  #index(): void {
    for (const [index, { print }] of this.#all.entries()) {
      for (const { hashes } of print.files) {
        for (const hash of hashes) {
          const holders = this.#holders.get(hash);
          if (holders === undefined) this.#holders.set(hash, [index]);
          else if (holders.at(-1) !== index) holders.push(index);
        }
      }
    }
  }

  #findCommon(share: number): void {
    const mostOf = (authors: Int32Array): number =>
      Math.max(COMMON_LEAST, share * new Set(authors).size);
    const most = mostOf(this.#authors.subarray(0, this.#inClass));
    const mostOfPast = mostOf(this.#authors.subarray(this.#inClass));
    const authorsAmong = (holders: readonly number[]): number =>
      new Set(holders.map((index) => this.#authors[index])).size;
    for (const [hash, holders] of this.#holders) {
      if (holders.length <= Math.min(most, mostOfPast)) continue;
      const ofClass = holders.filter((index) => index < this.#inClass);
      if (
        authorsAmong(ofClass) > most ||
        authorsAmong(holders.slice(ofClass.length)) > mostOfPast
      ) {
        this.#common.add(hash);
      }
    }
  }
}
