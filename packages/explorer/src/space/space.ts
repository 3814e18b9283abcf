import type { Property } from '../model/model.ts';
import type { Row } from './row.ts';

/** Receives one successor: the number of its action, and its row. The row may change after the call. */
export type Found = (action: number, row: Row) => void;

/**
 * A transition system whose states are rows of integers. All searches work on this interface.
 *
 * Equal states must have equal rows, and different states different ones, because a search compares
 * only rows.
 */
export interface Space<State, Action> {
  /** Reports the rows of all initial states, with {@link NO_ACTION}. */
  initial(found: Found): void;
  /**
   * Reports all transitions from `row`, in a stable order. The number of an action must be stable for
   * this row; numbers may have gaps. The space decides whether to report transitions that change
   * nothing.
   */
  successors(row: Row, found: Found): void;
  /** Starts a second thread that computes the successors of rows that wait in the queue. Undefined if this space cannot. */
  lookAhead?(queue: RowQueue): LookAhead | undefined;
  /** Whether {@link successors} has omitted a state with too many messages. A search is then not complete. */
  readonly isCutShort?: boolean;
  /**
   * Whether a run may end in this state, for `eventually`. Default: if it is stuck.
   *
   * @param isStuck whether no reported transition changes the state
   */
  mayEnd?(row: Row, isStuck: boolean): boolean;
  /** The faults and other limited steps that a state has used, as one number. Dives seldom take a step that changes it. */
  usedBudgets?(row: Row): number;
  readonly properties: readonly Pick<Property<State>, 'kind' | 'name'>[];
  /**
   * Why a state does not satisfy the property with this index. Undefined if it does. The row is the one
   * that {@link successors} is reporting, or one that the search has stored.
   */
  failure(property: number, row: Row): string | undefined;
  /** The state in its original form. */
  state(row: Row): State;
  /** The action with this number in this state. */
  action(row: Row, action: number): Action;
  /** A short description of an action. It must not depend on the action's number. */
  label(action: Action): string;
  /** A short description of a state. */
  text(state: State): string;
  /**
   * Called at the end of a search, before any verdict. Throws if the explored code has invalidated the
   * results.
   *
   * @throws {SpaceFailure}
   */
  verify?(): void;
  /** The memory that the space itself uses, in bytes. */
  readonly bytes: number;
}

/** The rows of a breadth-first search, which expands them in the order of their numbers. */
export interface RowQueue {
  /** The number of rows so far. */
  readonly size: number;
  /** Copies the row with this number. */
  read(state: number, into: Row): void;
  /** A copy of the rows from `first` to `last`: of each its length, its hash and its words. */
  packed(first: number, last: number): Int32Array<ArrayBuffer>;
}

/** Has the successors of some rows ready before the search asks for them. */
export interface LookAhead {
  /** Reports the same as {@link Space.successors} for the row with this number. Each call has the next number. */
  successors(state: number, found: Found): void;
  /** Ends the second thread. */
  close(): void;
}

/** The number of the action that leads to an initial state. */
export const NO_ACTION = -1;
