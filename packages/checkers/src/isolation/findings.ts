import type { Value } from '../value.ts';
import { textOf } from '../value.ts';
import type { DependencyGraph, Edge } from './graph.ts';
import type { AnomalyName } from './level.ts';
import { ownSuccessors } from './realtime.ts';
import { keyText, type Transaction } from './transaction.ts';

/** An anomaly that single reads show, without a cycle. */
export interface Shown {
  readonly name: AnomalyName;
  /** Positions of the transactions that show it. */
  readonly by: readonly number[];
  readonly why: string;
}

/** Collects the results of reads: edges of the dependency graph, and anomalies that need no cycle. */
export class Findings {
  readonly transactions: readonly Transaction[];
  readonly graph: DependencyGraph;
  /** Keys by their number in the graph. */
  readonly keys: string[] = [];
  readonly assumedInitial: { readonly key: string; readonly value: Value }[] = [];
  /** Transaction → those that its process began at the very time of its commit. */
  readonly ownNext: ReadonlyMap<number, readonly number[]>;
  /** Words for an edge that rests on other transactions than its two. */
  inferredWords: (edge: Edge) => string | undefined = () => undefined;
  readonly #read = new Set<number>();
  readonly #shown = new Map<AnomalyName, Shown>();

  constructor(transactions: readonly Transaction[], graph: DependencyGraph) {
    this.transactions = transactions;
    this.ownNext = ownSuccessors(transactions);
    this.graph = graph;
  }

  get shown(): readonly Shown[] {
    return [...this.#shown.values()];
  }

  /** Keeps the first anomaly of each name, and calls `why` only for that. */
  show(name: AnomalyName, by: readonly number[], why: () => string): void {
    if (!this.#shown.has(name)) this.#shown.set(name, { name, by, why: why() });
  }

  /** A transaction read a value that only a later step of its own wrote. */
  showEarlyRead(transaction: number, key: string, value: Value): void {
    const why = () =>
      `${this.name(transaction)} read ${textOf(value)} in ${keyText(key)} before it wrote that value itself`;
    this.show('unwritten-read', [transaction], why);
  }

  /**
   * Records that a write of the transaction was read. It committed then, even if its client got no answer.
   */
  sawWriteOf(transaction: number): void {
    this.#read.add(transaction);
  }

  isCommitted(transaction: number): boolean {
    const outcome = this.transactions[transaction]?.outcome;
    return outcome === 'ok' || (outcome === 'info' && this.#read.has(transaction));
  }

  isAborted(transaction: number): boolean {
    return this.transactions[transaction]?.outcome === 'fail';
  }

  name(transaction: number): string {
    return `transaction ${this.transactions[transaction]?.id}`;
  }
}

/** The transaction that wrote a value of a key. */
export interface Write {
  readonly transaction: number;
  readonly value: Value;
  /** The write of the key that its transaction made just before it. */
  readonly previous: Write | undefined;
  /** Whether its transaction wrote no other value of the key after it. */
  isLast: boolean;
}

/**
 * The writes of one key by their values. A value must be written only once, or a read does not tell which
 * write it saw.
 */
export class Writes {
  readonly #writes = new Map<unknown, Write>();
  #latest: Write | undefined;

  /** Adds a write. If the value was written before, it returns that write instead. */
  add(transaction: number, value: Value): Write | undefined {
    const id = idOf(value);
    const same = this.#writes.get(id);
    if (same !== undefined) return same;
    const previous = this.#latest?.transaction === transaction ? this.#latest : undefined;
    if (previous !== undefined) previous.isLast = false;
    this.#latest = { transaction, value, previous, isLast: true };
    this.#writes.set(id, this.#latest);
    return undefined;
  }

  of(value: Value): Write | undefined {
    return this.#writes.get(idOf(value));
  }

  all(): Iterable<Write> {
    return this.#writes.values();
  }
}

/** Identifies a value by its content: equal values have the same id, and a list differs from its text. */
export function idOf(value: Value): unknown {
  const hasText = typeof value === 'string' || (typeof value === 'object' && value !== null);
  return hasText ? textOf(value) : value;
}
