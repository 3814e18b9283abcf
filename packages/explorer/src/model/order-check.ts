import { SpaceFailure } from '../space/failure.ts';
import { InternedValues } from './interned-values.ts';
import type { Model } from './model.ts';

/** A model acts differently in two states that the search took for one. Search again with `keepsOrder`. */
export class OrderMatters extends SpaceFailure {
  /** Has a fixed message and hint. */
  constructor() {
    super('The model depends on the order in a Map, a Set or an object.', {
      hint: 'Search new ModelSpace(model, { keepsOrder: true }).',
    });
  }
}

const MOST_COMPARISONS = 256;

/** Compares a model's behaviour in states that differ only in the order of keys. */
export class OrderCheck<State, Action> {
  readonly #model: Model<State, Action>;
  /** Apart from those of the search, which must store its values in the order in which it meets them. */
  readonly #values = new InternedValues();
  #left = MOST_COMPARISONS;

  constructor(model: Model<State, Action>) {
    this.#model = model;
  }

  get isDone(): boolean {
    return this.#left === 0;
  }

  /** @throws {OrderMatters} if the two have different successors or properties */
  compare(one: State, other: State): void {
    this.#left--;
    if (this.#behaviourIn(one) !== this.#behaviourIn(other)) throw new OrderMatters();
  }

  #behaviourIn(state: State): string {
    const model = this.#model;
    try {
      const verdicts = model.properties.map((property) => property.holds(state) === true);
      const successors = model
        .actions(state)
        .map((action) => this.#values.part(model.next(state, action), 'a state'));
      return `${verdicts.join()} ${[...new Set(successors)].sort((one, other) => one - other).join()}`;
    } catch {
      // The search reports the error if it expands this state.
      return 'throws';
    }
  }
}
