import type { Property } from '../model/model.ts';
import type { Bound } from './options.ts';

/** The progress of a search. */
export interface Progress {
  /** The number of distinct states. */
  readonly distinct: number;
  /** The number of initial states and transitions, including those to known states. */
  readonly generated: number;
  /**
   * The number of states in the longest run, including the initial state. With `breadth`, the runs are
   * shortest ones.
   */
  readonly depth: number;
  /** The number of states not yet expanded. */
  readonly queue: number;
  /** Memory in use, in bytes. */
  readonly bytes: number;
  /** Time spent searching, in milliseconds. */
  readonly ms: number;
  readonly phase: 'searching' | 'deciding' | 'done';
}

/** The result of a search. Fields shared with {@link Progress} have the same meaning. */
export interface SearchResult<State, Action> {
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
  readonly ms: number;
  readonly bytes: number;
  /** Whether all reachable states were expanded. */
  readonly complete: boolean;
  /** The limit that ended the search early. Undefined if it finished or ended at a violation. */
  readonly bound?: Bound;
  readonly properties: readonly PropertyResult<State, Action>[];
}

/**
 * The verdict on a property. `always` and `eventually` hold only after a complete search; `sometimes`
 * holds as soon as one state satisfies it. Otherwise the verdict is `unknown`, unless there is a
 * violation.
 */
export interface PropertyResult<State, Action> {
  readonly kind: Property<State>['kind'];
  readonly name: string;
  readonly verdict: 'holds' | 'violated' | 'unknown';
  /** The reason for the violation, or for a missing verdict. */
  readonly why?: string;
  /** An `eventually` property holds in every initial state, so it says nothing about the runs. */
  readonly isMetAtStart?: true;
  /**
   * The counterexample. For `sometimes`, the run to the state that satisfies it, or else the initial
   * state.
   */
  readonly run?: Run<State, Action>;
}

/** A run from an initial state. */
export interface Run<State, Action> {
  readonly steps: readonly Step<State, Action>[];
  /**
   * If the run loops forever: the index of the step whose state is reached again after the last step.
   */
  readonly loopsTo?: number;
  /** If the run loops forever: the step from the last state back to that one. */
  readonly closingStep?: Step<State, Action>;
}

/** A step of a run: the action, and the state after it. */
export interface Step<State, Action> {
  /** Undefined for an initial state. */
  readonly action?: Action;
  /** The action in words. */
  readonly label?: string;
  readonly state: State;
}
