import { emptyRow, hashOf, reserve, type Row } from '../space/row.ts';
import type { Behaviour } from './behaviour.ts';
import { type BudgetName, usedOf, withUsed } from './budgets.ts';
import type { Rules } from './rules.ts';

/**
 * Builds the row of a following state from a copy of the previous one. One instance is reused for all
 * rows. A row has an integer per node, the used budgets, an integer per history, then the messages under way.
 */
export class NextRow {
  readonly row: Row = emptyRow();
  /** The positions of the budgets, the first history and the first message. */
  readonly budgets: number;
  readonly histories: number;
  readonly messages: number;
  readonly #rules: Rules;
  readonly #behaviour: Behaviour;

  constructor(rules: Rules, behaviour: Behaviour) {
    this.#rules = rules;
    this.#behaviour = behaviour;
    this.budgets = rules.nodes;
    this.histories = rules.nodes + 1;
    this.messages = 2 * rules.nodes + 1;
  }

  /** Starts from a copy of an existing row. */
  copy({ words, length }: Row): void {
    reserve(this.row, length);
    const next = this.row.words;
    for (let word = 0; word < length; word++) next[word] = words[word] as number;
    this.row.length = length;
  }

  /** The number of messages under way. */
  get underWay(): number {
    return this.row.length - this.messages;
  }

  /** Removes the message at a position. */
  remove(at: number): void {
    const { words, length } = this.row;
    // Rows are short, and `copyWithin` leaves compiled code for each call.
    for (let word = at + 1; word < length; word++) words[word - 1] = words[word] as number;
    this.row.length = length - 1;
  }

  /** Adds a message. In a `set` network it may be there already. */
  add(message: number): void {
    reserve(this.row, this.row.length + 1);
    const { words } = this.row;
    const rank = this.#rankOf(message);
    let at = this.row.length;
    while (at > this.messages && this.#rankOf(words[at - 1] as number) > rank) at -= 1;
    if (this.#rules.network === 'set' && at > this.messages && words[at - 1] === message) return;
    for (let word = this.row.length; word > at; word--) words[word] = words[word - 1] as number;
    words[at] = message;
    this.row.length += 1;
  }

  /** Sets the state of a node. */
  setNode(at: number, part: number): void {
    this.row.words[at] = part;
  }

  historyOf(at: number): number {
    return this.row.words[this.histories + at] as number;
  }

  setHistory(at: number, chain: number): void {
    this.row.words[this.histories + at] = chain;
  }

  /** Uses one unit of a budget. */
  use(name: BudgetName): void {
    this.setUsed(name, usedOf(this.row.words[this.budgets] as number, name) + 1);
  }

  setUsed(name: BudgetName, used: number): void {
    const { words } = this.row;
    words[this.budgets] = withUsed(words[this.budgets] as number, name, used);
  }

  /** The finished row, with its hash. */
  finished(): Row {
    this.row.hash = hashOf(this.row.words, this.row.length);
    return this.row;
  }

  /** Whether a message is the first of its direction. */
  isHead({ words }: Row, at: number): boolean {
    if (at === this.messages) return true;
    return this.#rankOf(words[at - 1] as number) !== this.#rankOf(words[at] as number);
  }

  /**
   * The sort key of a message: its number, or its direction if the order within a direction matters.
   */
  #rankOf(message: number): number {
    if (this.#rules.network !== 'fifo') return message;
    const { from, to } = this.#behaviour.wayOf(message);
    return from * this.#rules.nodes + to;
  }
}
