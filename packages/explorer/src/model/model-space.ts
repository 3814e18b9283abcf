import { expectNoNearMiss } from '@netsplit/simulator/parts';
import { SpaceFailure } from '../space/failure.ts';
import { emptyRow, hashOf, mix, reserve, type Row } from '../space/row.ts';
import { NO_ACTION, type Found, type Space } from '../space/space.ts';
import { valueText } from '../text/value-text.ts';
import { throwAtMutation } from './find-mutation.ts';
import type { Model } from './model.ts';
import { InternedValues, isObjectPart } from './interned-values.ts';
import { hasSameOrder } from './key-order.ts';
import { OrderCheck } from './order-check.ts';
import { type Fields, isRecord, type Shape, Shapes, WHOLE } from './shape.ts';

const STATE_HINT = 'Return a state, or undefined if the action is not possible.';

/**
 * A model as a space of rows. A row consists of the state's shape and an integer per field. Unchanged
 * fields are recognised by identity, and the hash is updated incrementally.
 */
export class ModelSpace<State, Action> implements Space<State, Action> {
  readonly properties: Model<State, Action>['properties'];
  readonly #model: Model<State, Action>;
  readonly #parts: InternedValues;
  readonly #orderCheck: OrderCheck<State, Action> | undefined;
  readonly #shapes = new Shapes();
  readonly #next = emptyRow();
  /** The state whose row is being reported, so that it need not be rebuilt. */
  #reported: State | undefined;
  #expansions = 0;
  #beginsWithRecords = false;

  /**
   * @param model must be deterministic: equal states have equal actions and successors
   * @param options.keepsOrder takes the place of the model's
   * @param options.checksOrder without any `keepsOrder`, a search throws {@link OrderMatters} if it notices that the model
   * depends on that order
   */
  constructor(
    model: Model<State, Action>,
    options: { readonly keepsOrder?: boolean; readonly checksOrder?: boolean } = {},
  ) {
    expectNoNearMiss<{ keepsOrder?: boolean }>('a model', model, { keepsOrder: true });
    const { keepsOrder = model.keepsOrder, checksOrder = false } = options;
    this.#parts = new InternedValues({ keepsOrder });
    this.#orderCheck = checksOrder && keepsOrder === undefined ? new OrderCheck(model) : undefined;
    this.#model = model;
    this.properties = model.properties;
  }

  get bytes(): number {
    return this.#parts.bytes;
  }

  initial(found: Found): void {
    const states = guarded('initialStates()', () => this.#model.initialStates());
    if (!Array.isArray(states)) {
      throw new SpaceFailure('initialStates() returns no list.', { hint: 'Return [state].' });
    }
    if (states.length === 0) throw new SpaceFailure('initialStates() returns an empty list.');
    this.#beginsWithRecords = states.every(isRecord);
    for (const state of states) {
      this.#encode(state, 'an initial state');
      this.#report(found, NO_ACTION, state);
      this.#compareOrders(state);
    }
  }

  successors(row: Row, found: Found): void {
    const state = this.state(row);
    const actions = this.#actions(state);
    for (let number = 0; number < actions.length; number++) {
      const action = actions[number] as Action;
      const next = this.#after(state, action);
      if (next === undefined) continue;
      if (!this.#encodeChange(next, row)) {
        const where = `the result of next() for ${this.label(action)}`;
        if (this.#beginsWithRecords && isRecord(state)) refuseAsSuccessor(next, where);
        this.#encode(next, where);
      }
      this.#report(found, number, next);
    }
    this.#requireUntouched(state, row);
    const expansion = ++this.#expansions;
    if (expansion <= 128 || expansion % 128 === 0) this.#compareAgain(state, row);
    // Check at 16, 32, 64 … expansions, because most mistakes show early.
    if (expansion >= 16 && (expansion & (expansion - 1)) === 0) this.verify();
  }

  verify(): void {
    const changed = this.#parts.changedValue();
    if (changed === undefined) return;
    this.#throwAtMutation();
    throw new SpaceFailure(
      `The model changed a state that it was given: the value is now ${valueText(changed)}.`,
      { hint: CHANGE_HINT },
    );
  }

  failure(property: number, row: Row): string | undefined {
    const isReported = row === this.#next && this.#reported !== undefined;
    const verdict = this.#verdictOn(
      property,
      isReported ? (this.#reported as State) : this.state(row),
    );
    return verdict === true ? undefined : verdict === false ? '' : verdict;
  }

  state(row: Row): State {
    const { words, length } = row;
    const shape = this.#shapes.at(words[0] ?? WHOLE);
    if (shape.number === WHOLE) return this.#parts.value(words[1] ?? 0) as State;
    const state: Record<string, unknown> = {};
    for (let column = 1; column < length; column++) {
      state[shape.keys[column - 1] as string] = this.#fieldAt(words, column);
    }
    return state as State;
  }

  action(row: Row, action: number): Action {
    return this.#actions(this.state(row))[action] as Action;
  }

  label(action: Action): string {
    const { describe } = this.#model;
    if (describe === undefined) return valueText(action);
    return guarded('describe()', () => String(describe.call(this.#model, action)));
  }

  text(state: State): string {
    return valueText(state);
  }

  /** Equal fields get different objects. `structuredClone` would keep them one, and a change of one field would change both. */
  #fieldAt(words: Row['words'], column: number): unknown {
    const part = words[column] as number;
    let equals = 0;
    if (isObjectPart(part)) for (let at = 1; at < column; at++) if (words[at] === part) equals++;
    return equals === 0 ? this.#parts.value(part) : this.#parts.copy(part, equals - 1);
  }

  /** Runs the model again in some states, to check that it is deterministic. */
  #compareAgain(state: State, row: Row): void {
    const first: number[] = [];
    const second: number[] = [];
    for (const outcomes of [first, second]) {
      const actions = this.#actions(state);
      for (let number = 0; number < actions.length; number++) {
        const next = this.#after(state, actions[number] as Action);
        if (next === undefined) continue;
        if (!this.#encodeChange(next, row)) this.#encode(next, 'a state');
        outcomes.push(number, ...this.#next.words.subarray(0, this.#next.length));
        if (outcomes === second) this.#compareOrders(next);
      }
    }
    if (first.length === second.length && first.every((word, at) => word === second[at])) return;
    this.verify();
    throw new SpaceFailure(
      `actions() or next() returned different results for the same state: ${this.text(state)}.`,
      {
        hint: 'They must depend only on their arguments: no Math.random, no clock, no counter.',
      },
    );
  }

  /** Checks that the state which was just encoded acts like the stored one that stands for it. */
  #compareOrders(state: State): void {
    if (this.#orderCheck === undefined || this.#orderCheck.isDone) return;
    const stored = this.state(this.#next);
    // The fields of a state itself are always in alphabetical order.
    const real = isRecord(state) ? { ...stored, ...state } : state;
    if (!hasSameOrder(real, stored)) this.#orderCheck.compare(real, stored);
  }

  #throwAtMutation(): void {
    const properties = this.properties.map((property, index) => ({
      ...property,
      holds: (state: State) => this.#verdictOn(index, state),
    }));
    throwAtMutation({
      name: this.#model.name,
      initialStates: () => this.#model.initialStates(),
      actions: (state: State) => this.#actions(state),
      next: (state: State, action: Action) => this.#after(state, action),
      properties,
    });
  }

  #after(state: State, action: Action): State | undefined {
    try {
      return this.#model.next(state, action);
    } catch (error) {
      throw thrown(`next() on ${this.label(action)}`, error);
    }
  }

  #verdictOn(index: number, state: State): boolean | string {
    const property = this.properties[index];
    if (property === undefined) throw new RangeError(`there is no property ${index}`);
    let verdict: unknown;
    try {
      verdict = property.holds(state);
    } catch (error) {
      throw thrown(`the property "${property.name}"`, error);
    }
    if (typeof verdict === 'boolean' || typeof verdict === 'string') return verdict;
    throw new SpaceFailure(
      `The property "${property.name}" returned ${valueText(verdict)} for the state ${this.text(state)}.`,
      { hint: 'Return true, false, or a string that says why it does not hold.' },
    );
  }

  #actions(state: State): readonly Action[] {
    let actions: unknown;
    try {
      actions = this.#model.actions(state);
    } catch (error) {
      throw thrown('actions()', error);
    }
    if (Array.isArray(actions)) return actions as readonly Action[];
    throw new SpaceFailure(`actions() returns no list for the state ${this.text(state)}.`, {
      hint: 'Return [] where nothing can happen.',
    });
  }

  #requireUntouched(state: State, { words, length }: Row): void {
    const { number, keys } = this.#shapes.at(words[0] ?? WHOLE);
    if (number === WHOLE) return;
    for (let column = 1; column < length; column++) {
      const key = keys[column - 1] as string;
      if (Object.is((state as Fields)[key], this.#fieldAt(words, column))) continue;
      throw new SpaceFailure(`next() changed the field ${key} of the state it was given.`, {
        hint: CHANGE_HINT,
      });
    }
  }

  #report(found: Found, action: number, state: State): void {
    this.#reported = state;
    try {
      found(action, this.#next);
    } finally {
      this.#reported = undefined;
    }
  }

  /**
   * Encodes the successor of a state by its changed fields. Returns false if the states have different
   * fields.
   */
  #encodeChange(state: State, { words, length, hash }: Row): boolean {
    const number = words[0] ?? WHOLE;
    if (number === WHOLE || typeof state !== 'object' || state === null) return false;
    const { keys } = this.#shapes.at(number);
    const next = this.#next;
    reserve(next, length);
    next.words[0] = number;
    next.length = length;
    let sum = hash;
    let column = 1;
    for (const key in state) {
      if (key !== keys[column - 1]) return false;
      const value = (state as Fields)[key];
      let part = words[column] as number;
      if (value !== this.#parts.value(part)) {
        const before = part;
        part = this.#parts.partAfter(value, before, key);
        sum = (sum + mix(part, column) - mix(before, column)) | 0;
      }
      next.words[column++] = part;
    }
    next.hash = sum;
    return column === length && isRecord(state);
  }

  #encode(state: unknown, where: string): void {
    if (state === null) {
      throw new SpaceFailure(`${capital(where)} is null.`, { hint: STATE_HINT });
    }
    const next = this.#next;
    if (isRecord(state)) {
      const shape: Shape = this.#shapes.of(state);
      reserve(next, shape.keys.length + 1);
      next.words[0] = shape.number;
      next.length = shape.keys.length + 1;
      for (const [at, key] of shape.keys.entries()) {
        next.words[at + 1] = this.#parts.part(state[key], `the field ${key} of ${where}`);
      }
    } else {
      next.words[0] = WHOLE;
      next.words[1] = this.#parts.part(state, where);
      next.length = 2;
    }
    next.hash = hashOf(next.words, next.length);
  }
}

/** Any value may be a state. But in a model of records, these come from `possible && { … }` or from a list of successors. */
function refuseAsSuccessor(next: unknown, where: string): void {
  if (next === false) throw new SpaceFailure(`${capital(where)} is false.`, { hint: STATE_HINT });
  if (Array.isArray(next) && next.every(isRecord)) {
    throw new SpaceFailure(`${capital(where)} is a list, and the state before it is a record.`, {
      hint: `${STATE_HINT} Each other successor needs an action of its own.`,
    });
  }
}

function guarded<Result>(what: string, call: () => Result): Result {
  try {
    return call();
  } catch (error) {
    throw thrown(what, error);
  }
}

function thrown(what: string, error: unknown): SpaceFailure {
  const isChange =
    error instanceof TypeError &&
    /read only|not extensible|may not be changed|Cannot delete/.test(error.message);
  const message = error instanceof Error ? `${error.name}: ${error.message}` : valueText(error);
  return new SpaceFailure(
    isChange
      ? `${what} tries to change the state it was given (${message}).`
      : `${what} throws ${message}`,
    {
      cause: error,
      ...(isChange ? { hint: CHANGE_HINT } : {}),
    },
  );
}

const CHANGE_HINT = 'Return a changed copy: { ...state, field: value }.';

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
