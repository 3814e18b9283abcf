/** In larger clusters most pairs never talk, so a full row per node would be mostly zeros. */
const MAX_ROW = 2048;
const MAX_BYTE = 255;

/** A row has bytes until a count needs more, so that the rows of a large cluster fit the processor's cache. */
type Row = Uint8Array | Uint32Array;

/**
 * The number of messages sent in each direction. It is the position of the direction's random draws.
 */
export class Traffic {
  readonly #nodes: number;
  #rows: (Row | undefined)[] = [];
  /** Rows shared with a fork. A row is copied before it changes. */
  #lent: readonly (Row | undefined)[] = [];
  #sparse = new Map<number, number>();

  constructor(nodes: number) {
    this.#nodes = nodes;
  }

  /** Counts a message from node index `from` to node index `to`. @returns its number, from 0 */
  next(from: number, to: number): number {
    if (this.#nodes > MAX_ROW) {
      const direction = from * this.#nodes + to;
      const count = this.#sparse.get(direction) ?? 0;
      this.#sparse.set(direction, count + 1);
      return count;
    }
    let row = this.#rows[from];
    if (row === undefined) {
      row = this.#lent[from]?.slice() ?? new Uint8Array(this.#nodes);
      this.#rows[from] = row;
    }
    const count = row[to] as number;
    if (count === MAX_BYTE && row instanceof Uint8Array) {
      row = Uint32Array.from(row);
      this.#rows[from] = row;
    }
    row[to] = count + 1;
    return count;
  }

  /** An independent copy. */
  fork(): Traffic {
    const fork = new Traffic(this.#nodes);
    const rows = [...this.#lent];
    this.#rows.forEach((row, from) => {
      if (row !== undefined) rows[from] = row;
    });
    this.#lent = rows;
    this.#rows = [];
    fork.#lent = rows;
    fork.#sparse = new Map(this.#sparse);
    return fork;
  }
}
