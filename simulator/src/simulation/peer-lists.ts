import type { NodeId } from '../node/names.ts';

/** The names that all kept lists may hold together: 32 MB, enough for every list of 2,000 nodes. */
const MOST_NAMES = 4_000_000;

/**
 * Lists of a node's peers, made on request. All lists together grow with the square of the cluster's
 * size, so a large cluster keeps only the first ones, and makes the others again for each handler.
 */
export class PeerLists {
  readonly #nodes: readonly { readonly id: NodeId }[];
  #names: readonly NodeId[] | undefined;
  readonly #kept: (readonly NodeId[] | undefined)[];
  #keptNames = 0;
  /** The latest list. A handler that reads its peers twice gets the same list. */
  #last: { readonly index: number; readonly list: readonly NodeId[] } | undefined;

  constructor(nodes: readonly { readonly id: NodeId }[]) {
    this.#nodes = nodes;
    this.#kept = nodes.map(() => undefined);
  }

  /** @param index the index of the node whose peers are returned */
  of(index: number): readonly NodeId[] {
    return this.#kept[index] ?? this.#make(index);
  }

  #make(index: number): readonly NodeId[] {
    if (this.#last?.index === index) return this.#last.list;
    // Not `map`: optimized, it makes an array that may have holes, and `toSpliced` then takes 25 times as long.
    this.#names ??= Array.from(this.#nodes, ({ id }) => id);
    const list = Object.freeze(this.#names.toSpliced(index, 1));
    if (this.#keptNames + list.length > MOST_NAMES) this.#last = { index, list };
    else {
      this.#kept[index] = list;
      this.#keptNames += list.length;
    }
    return list;
  }
}
