import {
  brief,
  type Encoded,
  type PictureCell,
  type PictureTable,
  type TraceEvent,
} from '@netsplit/simulator/trace';
import type { RunModel } from '../run-model.ts';

export type Sign = NonNullable<PictureTable['signs']>[string];

/** A table of a lab's picture, right after an event. */
export interface DrawnTable {
  readonly draw: 'table';
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly DrawnRow[];
  /** The words in the table that are drawn as signs. */
  readonly signs: readonly (readonly [word: string, sign: Sign])[];
}

export interface DrawnRow {
  readonly node: string;
  readonly isDown: boolean;
  /** A cell for each column; undefined if it is empty. */
  readonly cells: readonly (DrawnCell | undefined)[];
}

export interface DrawnCell {
  readonly text: string;
  readonly sign: Sign | undefined;
  /** Whether the event wrote it. */
  readonly isNew: boolean;
}

interface Written {
  readonly at: number;
  readonly text: string;
}

/** At most this many columns are drawn: the latest. A table with a column for each node shows all of them. */
const MOST_COLUMNS = 10;

/** All that the nodes of a run wrote into a table, so that the table can be drawn after any event. */
export class TableFacts {
  readonly #table: PictureTable;
  readonly #nodes: readonly string[];
  /** The nodes that have a row: all nodes of a role, if one of them wrote into the table. */
  readonly #nodesWithRow: ReadonlySet<string>;
  /** Column → position of the event that first wrote into it. */
  readonly #columns = new Map<string, number>();
  /** Node → column → the texts that the node wrote, in order. */
  readonly #written = new Map<string, Map<string, Written[]>>();
  /** Node → positions of its starts. A start clears the node's row, unless the table is saved. */
  readonly #starts = new Map<string, number[]>();

  constructor(table: PictureTable, { trace, lanes }: RunModel) {
    this.#table = table;
    this.#nodes = lanes.map(({ node }) => node);
    if (table.ofNodes !== undefined) for (const node of this.#nodes) this.#columns.set(node, -1);
    for (const [at, event] of trace.events.entries()) this.#read(event, at);
    const roles = new Set(
      lanes.flatMap(({ node, role }) => (this.#written.has(node) ? [role] : [])),
    );
    this.#nodesWithRow = new Set(
      lanes.flatMap(({ node, role }) => (roles.has(role) ? [node] : [])),
    );
  }

  /** The table after an event. Undefined while it has no columns. */
  at(here: number, isDown: (node: string) => boolean): DrawnTable | undefined {
    const { title, ofNodes, signs = {} } = this.#table;
    const columns = [...this.#columns]
      .filter(([, since]) => since <= here)
      .map(([column]) => column)
      .slice(ofNodes === undefined ? -MOST_COLUMNS : 0);
    if (columns.length === 0) return undefined;
    const seen = new Set<string>();
    const rows = this.#nodes.map((node): DrawnRow => {
      const starts = this.#table.isSaved === true ? [] : (this.#starts.get(node) ?? []);
      const since = latest(starts, here, (at) => at) ?? 0;
      const cells = columns.map((column): DrawnCell | undefined => {
        const all = this.#written.get(node)?.get(column) ?? [];
        const last = latest(all, here, ({ at }) => at);
        const isKnown = last !== undefined && last.at >= since;
        const text = isKnown ? last.text : node === column ? undefined : ofNodes;
        if (text === undefined) return undefined;
        seen.add(text);
        return { text, sign: signs[text], isNew: isKnown && last.at === here };
      });
      return { node, isDown: isDown(node), cells };
    });
    const shown = rows.filter(({ node }) => ofNodes !== undefined || this.#nodesWithRow.has(node));
    return {
      draw: 'table',
      title,
      columns,
      rows: shown,
      signs: Object.entries(signs).filter(([word]) => seen.has(word)),
    };
  }

  #read({ node, kind, effects }: TraceEvent, at: number): void {
    if (kind === 'start') {
      const starts = this.#starts.get(node);
      if (starts === undefined) this.#starts.set(node, [at]);
      else starts.push(at);
    }
    for (const effect of effects) {
      for (const cell of this.#table.cells) {
        const data = writtenBy(effect, cell);
        if (data !== undefined) this.#write(node, at, cell, data);
      }
    }
  }

  #write(node: string, at: number, cell: PictureCell, data: unknown): void {
    const entries =
      'each' in cell
        ? Object.entries(objectOf(fieldOf(data, cell.each)))
        : [[valueOf(cell.column, data), valueOf(cell.value, data)] as const];
    const row = this.#written.get(node) ?? new Map<string, Written[]>();
    this.#written.set(node, row);
    for (const [name, value] of entries) {
      // In another part of the lab, outputs of the same kind may lack these fields.
      if (name === undefined || value === undefined) continue;
      const column = this.#columnOf(wordsOf(name));
      const text = value === '' ? '""' : wordsOf(value);
      if (!this.#columns.has(column)) this.#columns.set(column, at);
      const before = row.get(column) ?? [];
      row.set(column, before);
      const last = before.at(-1);
      const isSame = last?.text === text && last.at >= (this.#starts.get(node)?.at(-1) ?? 0);
      if (!isSame) before.push({ at, text });
    }
  }

  /**
   * In a table of nodes, `m3#2` belongs to the column `m3`: the longest name of a node that the text begins
   * with.
   */
  #columnOf(name: string): string {
    if (this.#table.ofNodes === undefined) return name;
    const nodes = this.#nodes.filter((node) => name.startsWith(node));
    return nodes.toSorted((one, other) => other.length - one.length)[0] ?? name;
  }
}

/** The data that an effect has for a cell; undefined if the cell shows other effects. */
function writtenBy(effect: TraceEvent['effects'][number], cell: PictureCell): unknown {
  switch (effect.do) {
    case 'output':
      return cell.output === effect.kind ? (effect.data ?? null) : undefined;
    case 'send':
      return isOf(cell.message, effect.message) ? effect.message : undefined;
    case 'respond':
      return isOf(cell.response, effect.response) ? effect.response : undefined;
    default:
      return undefined;
  }
}

function isOf(kind: string | undefined, body: unknown): boolean {
  return kind !== undefined && objectOf(body)['kind'] === kind;
}

/**
 * Reads a text of the picture's description: `$field` and `$field / $other` are values from the data, other
 * texts are constant.
 */
export function valueOf(text: string, data: unknown): unknown {
  const [, dividend, divisor] = /^(\$[\w.]+) \/ (\$[\w.]+)$/.exec(text) ?? [];
  if (dividend !== undefined && divisor !== undefined) {
    const quotient = Number(fieldOf(data, dividend)) / Number(fieldOf(data, divisor));
    return Number.isNaN(quotient) ? undefined : quotient;
  }
  return text.startsWith('$') ? fieldOf(data, text) : text;
}

/** The field of a name such as `$stamp.time`. */
function fieldOf(data: unknown, name: string): unknown {
  const steps = name.replace(/^\$/, '').split('.');
  return steps.reduce((value, step) => objectOf(value)[step], data);
}

function objectOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, Encoded>) : {};
}

export function wordsOf(value: unknown): string {
  return typeof value === 'string' ? value : value === null ? '–' : brief(value, 1);
}

/** The last item up to a position. The items are in order. */
function latest<Item>(
  items: readonly Item[],
  here: number,
  at: (item: Item) => number,
): Item | undefined {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const item = items[middle];
    if (item !== undefined && at(item) <= here) low = middle + 1;
    else high = middle;
  }
  return items[low - 1];
}
