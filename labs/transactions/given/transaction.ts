// Parts C, D, F and G. Each key holds a list, which is empty at first. A transaction appends its own name, so a read shows all writers in their order.

export type List = readonly string[];

/** Key → its list. */
export type Lists = Readonly<Record<string, List>>;

export interface Step {
  readonly kind: 'read' | 'append';
  readonly key: string;
  /** Part G. The appended value also says how long the list of this other key is. An earlier step has read that key. */
  readonly lengthOf?: string;
}

/** A request to a client. The id of the request is the name of the transaction, and is unique in the cluster. */
export interface Transact {
  readonly kind: 'transact';
  /** At least one step, and at most one append for each key. */
  readonly steps: readonly Step[];
  /** Part C. The given client waits this long after each step. */
  readonly thinkMs?: number;
  /** Part C. The given client ends with a rollback instead of a commit. */
  readonly rollsBack?: boolean;
}

/** A client's answer to `Transact`. `aborted` promises that no transaction will ever read its appends. */
export type Answer =
  | { readonly kind: 'aborted' }
  | {
      readonly kind: 'committed';
      /** One list for each read, in the order of the steps. */
      readonly reads: readonly List[];
      /** Part F. The transaction's timestamp, in milliseconds. */
      readonly timestamp?: number;
    };

/** The reads of a transaction, and the new lists of the keys that it appends to. */
export interface Effect {
  readonly reads: readonly List[];
  readonly writes: Lists;
}

/** The keys of the steps, sorted, each once. */
export function keysOf(steps: readonly Step[]): string[] {
  return [...new Set(steps.map(({ key }) => key))].toSorted();
}

export function isReadOnly(steps: readonly Step[]): boolean {
  return steps.every(({ kind }) => kind === 'read');
}

/** Like `lists[key]`, but also right for a key such as `constructor`, which every object inherits. */
export function listIn(lists: Lists, key: string): List | undefined {
  return Object.hasOwn(lists, key) ? lists[key] : undefined;
}

/** Computes the effect of a transaction from the lists that its keys had before it. It changes nothing. */
export function effectOf(transaction: string, steps: readonly Step[], before: Lists): Effect {
  const reads: List[] = [];
  const writes: Record<string, List> = {};
  const listOf = (key: string): List => listIn(writes, key) ?? listIn(before, key) ?? [];
  for (const { kind, key, lengthOf } of steps) {
    const value =
      lengthOf === undefined ? transaction : `${transaction} saw ${listOf(lengthOf).length}`;
    if (kind === 'read') reads.push([...listOf(key)]);
    else writes[key] = [...listOf(key), value];
  }
  return { reads, writes };
}
