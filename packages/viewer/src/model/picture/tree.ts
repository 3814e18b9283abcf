import { digestOf, type PictureTree } from '@netsplit/simulator/trace';
import type { RunModel } from '../run-model.ts';
import { valueOf, wordsOf } from './table.ts';

/** A tree of a lab's picture, such as a chain of blocks with its forks, right after an event. */
export interface DrawnTree {
  readonly draw: 'tree';
  readonly title: string;
  readonly items: readonly TreeItem[];
}

export interface TreeItem {
  readonly id: string;
  readonly label: string;
  readonly column: number;
  readonly row: number;
  /** The row of its parent, which is one column to the left. */
  readonly parentRow: number;
  /** The nodes that stand at this item. */
  readonly nodes: readonly string[];
  /** No node stands at this item or at one of its descendants. */
  readonly isAbandoned: boolean;
  /** Whether a node moved here in the event. */
  readonly isNew: boolean;
}

interface Placed {
  readonly id: string;
  readonly label: string;
  readonly parent: Placed | undefined;
  readonly depth: number;
  /** The event from which it is drawn. */
  readonly since: number;
  /** The first child continues its parent's branch; each other child begins a new one. */
  readonly branch: number;
}

/** Only the deepest columns and the latest branches are drawn. */
const MOST_COLUMNS = 7;
const MOST_ROWS = 8;

/** All moves of a run's nodes in a tree, so that the tree can be drawn after any event. */
export class TreeFacts {
  readonly #title: string;
  readonly #items = new Map<string, Placed>();
  /** The messages that carry items, by id. */
  readonly #carried = new Map<string, unknown>();
  readonly #parents = new Set<Placed>();
  readonly #moves: { readonly at: number; readonly node: string; readonly to: Placed }[] = [];

  constructor(tree: PictureTree, { trace }: Pick<RunModel, 'trace'>) {
    this.#title = tree.title;
    for (const [at, { node, effects }] of trace.events.entries()) {
      for (const effect of effects) {
        if (effect.do === 'send') this.#notice(tree, effect.corrupted ?? effect.message);
        if (effect.do !== 'output' || effect.kind !== tree.output) continue;
        this.#placeAncestors(tree, effect.data, at);
        const id = wordsOf(valueOf(tree.id, effect.data));
        this.#moves.push({ at, node, to: this.#place(tree, id, effect.data, at) });
      }
    }
  }

  /** The tree after an event. Undefined while it is empty. */
  at(here: number): DrawnTree | undefined {
    const moves = this.#moves.filter(({ at }) => at <= here);
    if (moves.length === 0) return undefined;
    const latest = [...new Map(moves.map((move) => [move.node, move])).values()];
    const followed = new Set<Placed>();
    for (const { to } of latest) {
      for (let item: Placed | undefined = to; item; item = item.parent) followed.add(item);
    }
    const known = [...this.#items.values()].filter(({ since }) => since <= here);
    const left = known.reduce((most, { depth }) => Math.max(most, depth + 1 - MOST_COLUMNS), 0);
    const deep = known.filter(({ depth }) => depth >= left);
    const rows = [...new Set(deep.map(({ branch }) => branch))]
      .toSorted((one, other) => one - other)
      .slice(-MOST_ROWS);
    const items = deep
      .filter(({ branch }) => rows.includes(branch))
      .map((item): TreeItem => {
        const standing = latest.filter(({ to }) => to === item);
        return {
          id: item.id,
          label: item.label,
          column: item.depth - left,
          row: rows.indexOf(item.branch),
          parentRow: Math.max(0, rows.indexOf(item.parent?.branch ?? 0)),
          nodes: standing.map(({ node }) => node).toSorted(),
          isAbandoned: !followed.has(item),
          isNew: standing.some(({ at }) => at === here),
        };
      });
    return { draw: 'tree', title: this.#title, items };
  }

  #notice({ ancestors }: PictureTree, message: unknown): void {
    if (ancestors === undefined || valueOf('$kind', message) !== ancestors.message) return;
    this.#carried.set(digestOf(valueOf(ancestors.digestOf, message) ?? null), message);
  }

  /** Places the items that a node has skipped on its way to this one. */
  #placeAncestors(tree: PictureTree, data: unknown, since: number): void {
    const skipped = new Set<string>();
    let id = wordsOf(valueOf(tree.parent, data));
    while (this.#carried.has(id) && !this.#items.has(id) && !skipped.has(id)) {
      skipped.add(id);
      id = wordsOf(valueOf(tree.parent, this.#carried.get(id)));
    }
    for (const one of [...skipped].toReversed())
      this.#place(tree, one, this.#carried.get(one), since);
  }

  #place(tree: PictureTree, id: string, data: unknown, since: number): Placed {
    const known = this.#items.get(id);
    if (known !== undefined) return known;
    const parent = this.#items.get(wordsOf(valueOf(tree.parent, data)));
    const isFirstChild = parent !== undefined && !this.#parents.has(parent);
    const item = {
      id,
      label: wordsOf(valueOf(tree.label, data) ?? ''),
      parent,
      since,
      depth: (parent?.depth ?? -1) + 1,
      branch: isFirstChild ? parent.branch : this.#items.size,
    };
    if (parent !== undefined) this.#parents.add(parent);
    this.#items.set(id, item);
    return item;
  }
}
