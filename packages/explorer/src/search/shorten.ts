import { emptyRow, type Row } from '../space/row.ts';
import type { Space } from '../space/space.ts';
import type { ReachedStates } from './reached-states.ts';
import type { Run, Step } from './result.ts';

/** A run that violates an `always` property, and the reason. */
export interface Shortened<State, Action> {
  readonly run: Run<State, Action>;
  readonly why: string;
}

interface Taken<Action> {
  readonly action: Action;
  readonly label: string;
  /** The row after the step. */
  readonly row: Row;
}

/** The work grows with the square of a run's length, so a longer run stays as it is. */
const LONGEST = 500;

/**
 * Leaves out each step of a counterexample that the violation does not need. The later steps are found again by their labels, and
 * skipped if they can no longer happen. Yields after each try. Undefined if no step could be left out.
 *
 * @param state the reached state that violates the `always` property with this index
 */
export function* shorten<State, Action>(
  reach: ReachedStates<State, Action>,
  property: number,
  state: number,
): Generator<void, Shortened<State, Action> | undefined> {
  const { space, store } = reach;
  let first = state;
  while (store.parentOf(first) >= 0) first = store.parentOf(first);
  const start = emptyRow();
  store.read(first, start);
  let labels = reach.runTo(state).steps.flatMap(({ label }) => label ?? []);
  if (labels.length > LONGEST) return undefined;
  let best: ReturnType<typeof follow<State, Action>>;
  for (let before = Infinity; labels.length < before;) {
    before = labels.length;
    for (let at = labels.length - 1; at >= 0; at = Math.min(at, labels.length) - 1) {
      best = follow(space, property, start, labels.toSpliced(at, 1)) ?? best;
      labels = best?.taken.map(({ label }) => label) ?? labels;
      yield;
    }
  }
  if (best === undefined) return undefined;
  const steps = best.taken.map(({ row, ...step }): Step<State, Action> => ({
    ...step,
    state: space.state(row),
  }));
  return { run: { steps: [{ state: space.state(start) }, ...steps] }, why: best.why };
}

/** Takes the steps with these labels until the property is violated. Undefined if it never is. */
function follow<State, Action>(
  space: Space<State, Action>,
  property: number,
  start: Row,
  labels: readonly string[],
): { readonly taken: readonly Taken<Action>[]; readonly why: string } | undefined {
  const taken: Taken<Action>[] = [];
  for (const label of labels) {
    const step = stepOf(space, taken.at(-1)?.row ?? start, label);
    if (step === undefined) continue;
    taken.push(step);
    const why = space.failure(property, step.row);
    if (why !== undefined) return { taken, why };
  }
  return undefined;
}

function stepOf<State, Action>(
  space: Space<State, Action>,
  from: Row,
  label: string,
): Taken<Action> | undefined {
  const successors: (readonly [number, Row])[] = [];
  space.successors(from, (number, { words, length, hash }) => {
    successors.push([number, { words: words.slice(0, length), length, hash }]);
  });
  for (const [number, row] of successors) {
    const action = space.action(from, number);
    if (space.label(action) === label) return { action, label, row };
  }
  return undefined;
}
