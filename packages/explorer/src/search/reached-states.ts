import { SpaceFailure } from '../space/failure.ts';
import { emptyRow, type Row } from '../space/row.ts';
import { NO_ACTION, type Found, type LookAhead, type Space } from '../space/space.ts';
import { EdgeList } from '../store/edge-list.ts';
import { StateStore } from '../store/state-store.ts';
import type { Bound, SearchOptions } from './options.ts';
import type { Run, Step } from './result.ts';

/**
 * The states that a search has reached, with their counts and the verdicts they decide. The search
 * strategies differ only in their order.
 */
export class ReachedStates<State, Action> {
  readonly space: Space<State, Action>;
  readonly options: SearchOptions;
  readonly store = new StateStore();
  generated = 0;
  depth = 0;
  queue = 0;
  bound: Bound | undefined;
  /**
   * For each decided property: the state that violates an `always` or satisfies a `sometimes`, and the
   * reason.
   */
  readonly decisive = new Map<number, { readonly state: number; readonly why?: string }>();
  /** Whether a violation ended the search. */
  violated = false;
  readonly #source = emptyRow();
  readonly #expanded: Uint8Array[] = [];
  readonly #checked: readonly (readonly [property: number, kind: string])[];
  /** Kept for `eventually` properties, which would otherwise compute each state's successors two more times. */
  #edges: EdgeList | undefined;
  #ahead: LookAhead | undefined;
  /** The number of states at which a second thread starts. */
  #aheadAfter = Infinity;

  constructor(space: Space<State, Action>, options: SearchOptions) {
    this.space = space;
    this.options = options;
    this.#checked = space.properties.flatMap(({ kind }, property) =>
      kind === 'eventually' ? [] : [[property, kind] as const],
    );
    const isKept = this.#checked.length < space.properties.length;
    if ((options.strategy ?? 'breadth') !== 'breadth') return;
    if (isKept) this.#edges = new EdgeList();
    this.#aheadAfter = options.secondThreadAfter ?? Infinity;
  }

  /** Whether the search is over, even if states are left. */
  get over(): boolean {
    return this.violated || (this.bound !== undefined && this.bound !== 'depth');
  }

  get bytes(): number {
    const own = this.#expanded.length * FLAGS + (this.#edges?.bytes ?? 0);
    return this.store.bytes + this.space.bytes + own;
  }

  /** Frees the memory that only saves time. */
  forgetEdges(): void {
    this.#edges = undefined;
  }

  /** Ends the second thread, if the search has one. */
  close(): void {
    this.#ahead?.close();
  }

  /** Adds the initial states. */
  begin(found: (state: number, isNew: boolean) => void = () => {}): void {
    this.space.initial((action, row) => {
      const before = this.store.size;
      const state = this.#meet(row, -1, action);
      if (state >= 0) found(state, state === before);
    });
    if (this.store.size > 0) this.depth = 1;
  }

  /** Adds all successors of a state. */
  expand(state: number, found: (state: number, isNew: boolean, action: number) => void): void {
    if (this.store.size >= this.#aheadAfter) {
      this.#aheadAfter = Infinity;
      this.#ahead = this.space.lookAhead?.(this.store);
    }
    const edges = this.#edges?.next === state ? this.#edges : undefined;
    // This function has no name, because tsx would set the name again for each state.
    this.#from(state, this.#ahead, (action, row) => {
      if (this.over) return;
      const before = this.store.size;
      const next = this.#meet(row, state, action);
      if (next < 0) return;
      if (next !== state) edges?.add(next);
      found(next, next === before, action);
    });
    if (this.over) return;
    edges?.close();
    this.#markExpanded(state);
  }

  /** At the bound on depth: checks whether a state has unknown successors, without adding them. */
  probe(state: number): void {
    let isNew = false;
    this.#from(state, undefined, (_action, row) => {
      this.generated++;
      if (!isNew && this.store.find(row) < 0) isNew = true;
    });
    if (isNew) this.bound = 'depth';
    else this.#markExpanded(state);
  }

  /** Reports the successors of a state again, after the search. Unknown ones are reported as -1, and the state itself may be left out. */
  revisit(state: number, found: (state: number) => void): void {
    if (this.#edges?.visit(state, found) === true) return;
    this.#from(state, undefined, (_action, row) => found(this.store.find(row)));
  }

  /** Why a reached state does not satisfy a property. Undefined if it does. */
  failure(property: number, state: number): string | undefined {
    const row = emptyRow();
    this.store.read(state, row);
    return this.space.failure(property, row);
  }

  /** Whether a run may end in a state. */
  mayEnd(state: number, isStuck: boolean): boolean {
    if (this.space.mayEnd === undefined) return isStuck;
    this.store.read(state, this.#source);
    return this.space.mayEnd(this.#source, isStuck);
  }

  wasExpanded(state: number): boolean {
    return this.#expanded[state >>> FLAG_BITS]?.[state & (FLAGS - 1)] === 1;
  }

  /** The run on which a state was first reached. */
  runTo(state: number): Run<State, Action> {
    const path: number[] = [];
    for (let at = state; at >= 0; at = this.store.parentOf(at)) path.push(at);
    return this.runThrough(path.toReversed());
  }

  /** The run through these states, each a successor of the previous one. It may end in a loop. */
  runThrough(path: readonly number[], loopsTo?: number): Run<State, Action> {
    const row = emptyRow();
    const again = loopsTo === undefined ? undefined : path[loopsTo];
    const whole = again === undefined ? path : [...path, again];
    const steps = whole.map((state, at): Step<State, Action> => {
      const before = whole[at - 1];
      const action = before === undefined ? undefined : this.#actionBetween(before, state);
      this.store.read(state, row);
      return {
        ...(action === undefined ? {} : { action, label: this.space.label(action) }),
        state: this.space.state(row),
      };
    });
    const closingStep = again === undefined ? undefined : steps.pop();
    return closingStep === undefined ? { steps } : { steps, loopsTo, closingStep };
  }

  #actionBetween(before: number, state: number): Action {
    const row = emptyRow();
    let number = this.store.parentOf(state) === before ? this.store.actionOf(state) : NO_ACTION;
    if (number === NO_ACTION) {
      this.#from(before, undefined, (action, next) => {
        if (number === NO_ACTION && this.store.find(next) === state) number = action;
      });
    }
    this.store.read(before, row);
    return this.space.action(row, number);
  }

  /** The number of the state, or -1 if a bound excludes it. */
  #meet(row: Row, parent: number, action: number): number {
    this.generated++;
    const before = this.store.size;
    if (before >= (this.options.states ?? Infinity) && this.store.find(row) < 0) {
      this.bound = 'states';
      return -1;
    }
    const state = this.store.add(row, parent, action);
    if (state === before) this.#check(state, row);
    return state;
  }

  #check(state: number, row: Row): void {
    for (const [property, kind] of this.#checked) {
      if (this.decisive.has(property)) continue;
      const why = this.space.failure(property, row);
      if (kind === 'always' && why !== undefined) {
        this.decisive.set(property, { state, why });
        if (this.options.keepGoing !== true) this.violated = true;
      } else if (kind === 'sometimes' && why === undefined) {
        this.decisive.set(property, { state });
      }
    }
  }

  #from(state: number, ahead: LookAhead | undefined, found: Found): void {
    try {
      if (ahead !== undefined) return ahead.successors(state, found);
      this.store.read(state, this.#source);
      this.space.successors(this.#source, found);
    } catch (error) {
      if (error instanceof SpaceFailure) error.steps = this.runTo(state).steps;
      throw error;
    }
  }

  #markExpanded(state: number): void {
    const segment = state >>> FLAG_BITS;
    while (this.#expanded.length <= segment) this.#expanded.push(new Uint8Array(FLAGS));
    const flags = this.#expanded[segment];
    if (flags !== undefined) flags[state & (FLAGS - 1)] = 1;
  }
}

const FLAG_BITS = 14;
const FLAGS = 1 << FLAG_BITS;
