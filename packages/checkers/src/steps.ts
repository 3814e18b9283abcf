import { Interner } from './interner.ts';
import type { Model } from './model.ts';
import { textOf } from './value.ts';
import { nextState } from './next-state.ts';
import { ModelError } from './own-model.ts';

/** An operation's input and, if it is known, its output. */
interface Kind {
  readonly input: unknown;
  readonly output: unknown;
}

/**
 * Caches a model's steps. States and kinds of operations are numbered, and the model computes each step
 * once, as long as there is room to remember it.
 */
export class Steps {
  readonly states = new Interner<unknown>();
  readonly #kinds: Kind[] = [];
  readonly #kindByText = new Map<string, number>();
  readonly #model: Model;
  /**
   * A row for each state, with a cell for each kind: 0 is unknown, 1 is impossible, and else it is the next
   * state plus 2.
   */
  readonly #rows: (Int32Array | undefined)[] = [];
  #watched = 0;
  #cells = 0;
  /**
   * A hash table of recent steps, for when there is no room for more rows. A slot has the state, kind and answer of the last step
   * with its hash.
   */
  #recent: Int32Array | undefined;

  constructor(model: Model) {
    this.#model = model;
    this.states.idOf(model.initial());
  }

  /** The number of the state before the first operation. */
  readonly initial = 0;

  kindOf(input: unknown, output: unknown): number {
    const text = `${textOf(input)} ${textOf(output)}`;
    let kind = this.#kindByText.get(text);
    if (kind === undefined) {
      kind = this.#kinds.push({ input, output }) - 1;
      this.#kindByText.set(text, kind);
    }
    return kind;
  }

  /** The state after an operation of that kind, or -1 if it is not possible there. */
  step(state: number, kind: number): number {
    const row = this.#rows[state] ?? this.#newRow(state);
    if (row === undefined) return this.#stepWithoutRow(state, kind);
    const known = row[kind] as number;
    if (known !== 0) return known - 2;
    const answer = this.#ask(state, kind);
    row[kind] = answer + 2;
    return answer;
  }

  /** The approximate size of the tables in bytes. */
  get bytes(): number {
    return this.#cells * 4 + (this.#recent?.byteLength ?? 0) + this.states.bytes;
  }

  #newRow(state: number): Int32Array | undefined {
    const kinds = this.#kinds.length;
    if (this.#cells + kinds > MOST_CELLS) return undefined;
    this.#cells += kinds;
    const row = new Int32Array(kinds);
    this.#rows[state] = row;
    return row;
  }

  #stepWithoutRow(state: number, kind: number): number {
    this.#recent ??= new Int32Array(3 * RECENT);
    const at =
      3 * ((Math.imul(state, 0x9e37_79b1) + Math.imul(kind, 0x85eb_ca6b)) >>> RECENT_SHIFT);
    if (this.#recent[at] === state + 1 && this.#recent[at + 1] === kind) {
      return this.#recent[at + 2] as number;
    }
    const answer = this.#ask(state, kind);
    this.#recent[at] = state + 1;
    this.#recent[at + 1] = kind;
    this.#recent[at + 2] = answer;
    return answer;
  }

  #ask(state: number, kind: number): number {
    const { input, output } = this.#kinds[kind] as Kind;
    const before = this.states.at(state);
    const next = nextState(this.#model, before, input, output);
    const isWatched =
      typeof before === 'object' && (next === before || this.#watched++ < WATCHED_STEPS);
    if (isWatched && this.states.idOf(before) !== state) {
      throw new ModelError(
        `step changed the state that it was given, for ${textOf(input)}: return a changed copy`,
      );
    }
    if (next !== undefined && next === before) return state;
    return next === undefined ? -1 : this.states.idOf(next);
  }
}

/** After so many steps, only one that returns its own state is checked for having changed it. */
const WATCHED_STEPS = 16;
/** Limits the rows to 4 MB. */
const MOST_CELLS = 1 << 20;
const RECENT = 1 << 16;
const RECENT_SHIFT = 16;
