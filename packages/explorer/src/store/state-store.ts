import type { Row } from '../space/row.ts';
import { Column } from './column.ts';
import { RowTable } from './row-table.ts';

/** The states of a search, each with its first predecessor and action. */
export class StateStore {
  readonly #rows = new RowTable();
  readonly #parents = new Column();
  readonly #actions = new Column();

  get size(): number {
    return this.#rows.size;
  }

  /** The memory of all arrays, in bytes. */
  get bytes(): number {
    return this.#rows.bytes + this.#parents.bytes + this.#actions.bytes;
  }

  /** The number of a state, which is added if it is new. */
  add(row: Row, parent: number, action: number): number {
    const before = this.#rows.size;
    const state = this.#rows.add(row);
    if (state === before) {
      this.#parents.push(parent);
      this.#actions.push(action);
    }
    return state;
  }

  /** The number of a state, or -1 if it is unknown. */
  find(row: Row): number {
    return this.#rows.find(row);
  }

  read(state: number, into: Row): void {
    this.#rows.read(state, into);
  }

  packed(first: number, last: number): Int32Array<ArrayBuffer> {
    return this.#rows.packed(first, last);
  }

  /** The predecessor of a state, or -1 for an initial state. */
  parentOf(state: number): number {
    return this.#parents.at(state);
  }

  actionOf(state: number): number {
    return this.#actions.at(state);
  }

  /** Replaces a state's predecessor by one on a shorter path. */
  relink(state: number, parent: number, action: number): void {
    this.#parents.set(state, parent);
    this.#actions.set(state, action);
  }
}
