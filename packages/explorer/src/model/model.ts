/**
 * A transition system as a few pure functions over plain data. They must not change or keep their
 * arguments.
 */
export interface Model<State, Action> {
  readonly name: string;
  /** The initial states, at least one. */
  initialStates(): readonly State[];
  /** The possible actions in `state`, in a stable order. */
  actions(state: State): readonly Action[];
  /** The state after `action`. Undefined if the action is not possible after all. */
  next(state: State, action: Action): State | undefined;
  readonly properties: readonly Property<State>[];
  /**
   * Whether states differ if only the order in a Map, a Set or an object of a field does. Set it if the model depends on that order.
   * Default: only if a sample of the states shows that it does.
   */
  readonly keepsOrder?: boolean;
  /** A short description of an action. Default: its data. */
  describe?(action: Action): string;
}

/**
 * `always`: holds in every reachable state. `sometimes`: holds in at least one. `eventually`: every run
 * reaches a state in which it holds.
 */
export interface Property<State> {
  readonly kind: 'always' | 'sometimes' | 'eventually';
  readonly name: string;
  /** Whether the property holds in a state. Return a string instead of false to explain why not. */
  readonly holds: (state: State) => boolean | string;
}
