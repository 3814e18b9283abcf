import { PairTable } from './pair-table.ts';

/** Remembers the history that follows from a history and an entry. Thousands of states repeat each of these steps. */
export class HistorySteps {
  /** Numbers the lists of an entry and the counts of finished operations, element by element. */
  readonly #lists = new PairTable();
  readonly #after = new PairTable();

  /** -1 if the step is unknown. */
  get(history: number, entry: number, seen: readonly number[]): number {
    return this.#after.get(history, this.#keyOf(entry, seen));
  }

  set(history: number, entry: number, seen: readonly number[], after: number): void {
    this.#after.set(history, this.#keyOf(entry, seen), after);
  }

  #keyOf(entry: number, seen: readonly number[]): number {
    let key = this.#lists.numbered(0, entry);
    for (let at = 0; at < seen.length; at++) key = this.#lists.numbered(key, seen[at] as number);
    return key;
  }
}
