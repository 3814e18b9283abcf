import { type Access, type Accesses, isOpen } from '../accesses.ts';
import { cycleAmong, pathBetween } from '../ordering.ts';

export interface CausalEdge {
  readonly from: Access;
  readonly to: Access;
  readonly why: string;
}

/** The reason of an edge between two accesses of one process. */
export const IN_PROCESS = 'is followed in its process by';

interface Place {
  readonly line: number;
  readonly index: number;
}

/** The memory that the clocks of these accesses take. */
export function bytesOfClocks({ lines }: Accesses): number {
  const accesses = lines.flat();
  const chains = lines.length + accesses.filter(isOpen).length;
  return accesses.length * chains * Int32Array.BYTES_PER_ELEMENT;
}

/**
 * Happened-before: the order of each process and "was read by", with their transitive closure. Each access
 * has a vector clock, which counts the accesses of each chain in its past, so that comparing two accesses
 * takes one look-up.
 */
export class CausalOrder {
  /** A cycle, if there is one. The relation is then no order, and the methods have no meaning. */
  readonly cycle: readonly CausalEdge[] | undefined;
  readonly #edges = new Map<Access, CausalEdge[]>();
  readonly #places = new Map<Access, Place>();
  readonly #clocks = new Map<Access, Int32Array>();
  /** The writes of a key, by chain, in order. */
  readonly #writes = new Map<string, Map<number, Access[]>>();

  constructor({ lines, sources }: Accesses) {
    // For each access, the edges to it that `#computeClocks` has not followed yet.
    const incoming = new Map<Access, number>();
    // A clock counts the accesses of a chain, so a chain must be in order. An access that never returned
    // precedes none of its process, and has a chain of its own.
    const chains = lines.map((accesses) => accesses.filter((access) => !isOpen(access)));
    chains.push(...lines.flatMap((accesses) => accesses.filter(isOpen).map((access) => [access])));
    for (const [line, accesses] of chains.entries()) {
      for (const [index, access] of accesses.entries()) {
        this.#places.set(access, { line, index });
        this.#edges.set(access, []);
        incoming.set(access, 0);
        if (access.kind === 'write') this.#addWrite(access, line);
      }
    }
    const connect = (from: Access, to: Access, why: string) => {
      this.#edges.get(from)?.push({ from, to, why });
      incoming.set(to, (incoming.get(to) ?? 0) + 1);
    };
    for (const accesses of lines) {
      let before: Access | undefined;
      for (const access of accesses) {
        if (before !== undefined) connect(before, access, IN_PROCESS);
        if (!isOpen(access)) before = access;
      }
    }
    for (const [read, write] of sources) {
      if (write !== undefined) connect(write, read, 'is read by');
    }
    this.cycle = this.#computeClocks(chains.length, incoming);
  }

  precedes(one: Access, other: Access): boolean {
    const place = this.#places.get(one);
    if (place === undefined || one === other) return false;
    return (this.#clocks.get(other)?.[place.line] ?? 0) > place.index;
  }

  /** For each chain, the last write of the read's key that precedes the read. */
  lastWritesBefore(read: Access): Access[] {
    const found: Access[] = [];
    for (const writes of this.#writes.get(read.key)?.values() ?? []) {
      let low = 0;
      let high = writes.length;
      while (low < high) {
        const middle = (low + high) >> 1;
        const write = writes[middle];
        if (write !== undefined && this.precedes(write, read)) low = middle + 1;
        else high = middle;
      }
      const last = writes[low - 1];
      if (last !== undefined) found.push(last);
    }
    return found;
  }

  path(from: Access, to: Access): readonly CausalEdge[] {
    return pathBetween(from, to, (access) => this.#edges.get(access) ?? []) ?? [];
  }

  #addWrite(write: Access, line: number): void {
    const ofKey = this.#writes.get(write.key) ?? new Map<number, Access[]>();
    this.#writes.set(write.key, ofKey);
    const ofLine = ofKey.get(line) ?? [];
    ofKey.set(line, ofLine);
    ofLine.push(write);
  }

  /**
   * Computes the clocks in topological order (Kahn). Accesses that it does not reach are on a cycle or after
   * one.
   */
  #computeClocks(width: number, incoming: Map<Access, number>): readonly CausalEdge[] | undefined {
    const ready = [...incoming.keys()].filter((access) => incoming.get(access) === 0);
    // `ready` grows during this loop: an access is added when all its predecessors are done.
    for (const access of ready) {
      const clock = this.#clockOf(access, width);
      const place = this.#places.get(access);
      for (const { to } of this.#edges.get(access) ?? []) {
        const after = this.#clockOf(to, width);
        for (let line = 0; line < width; line++) {
          after[line] = Math.max(after[line] ?? 0, clock[line] ?? 0);
        }
        if (place !== undefined && place.index + 1 > (after[place.line] ?? 0)) {
          after[place.line] = place.index + 1;
        }
        const left = (incoming.get(to) ?? 0) - 1;
        incoming.set(to, left);
        if (left === 0) ready.push(to);
      }
    }
    const unreached = [...incoming.keys()].filter((access) => incoming.get(access) !== 0);
    return cycleAmong(unreached, (access) => this.#edges.get(access) ?? []);
  }

  #clockOf(access: Access, width: number): Int32Array {
    const clock = this.#clocks.get(access) ?? new Int32Array(width);
    this.#clocks.set(access, clock);
    return clock;
  }
}
