import type { ReachedStates } from './reached-states.ts';

/** A run that never satisfies the property: it reaches a dead end or a loop. */
export interface Escape {
  readonly path: readonly number[];
  readonly loopsTo?: number;
}

/**
 * Searches the reached states for a run that violates an `eventually` property: one that ends, or loops
 * forever, without a state in which the property holds.
 *
 * The search assumes minimal fairness: a run continues while some transition can change its state. A
 * transition that leaves the state unchanged therefore neither prevents a dead end nor forms a loop. In
 * longer loops, no action is guaranteed to happen. A violation found is valid even if the search was
 * incomplete; the absence of one is valid only after a complete search.
 *
 * (The property cannot be decided during the search, state by state. Where two runs join, it may have
 * held in one and not in the other.)
 */
export function* findEscape(
  reach: ReachedStates<unknown, unknown>,
  property: number,
): Generator<void, Escape | undefined> {
  const size = reach.store.size;
  const colours = new Uint8Array(size);
  const parents = new Int32Array(size).fill(-1);
  const outside = (state: number): boolean => {
    if (colours[state] === UNKNOWN) {
      colours[state] = reach.failure(property, state) === undefined ? MEETS : FRESH;
    }
    return colours[state] === MEETS;
  };
  const queue: number[] = [];
  const enqueue = (state: number, parent: number): void => {
    if (outside(state) || colours[state] === QUEUED) return;
    colours[state] = QUEUED;
    parents[state] = parent;
    queue.push(state);
  };
  for (let state = 0; state < size; state++) {
    if (reach.store.parentOf(state) < 0) enqueue(state, -1);
  }
  // Breadth first, so that the first dead end has a shortest run.
  for (const state of queue) {
    if (!reach.wasExpanded(state)) continue;
    let isDeadEnd = true;
    reach.revisit(state, (next) => {
      if (next === state) return;
      isDeadEnd = false;
      if (next >= 0) enqueue(next, state);
    });
    if (reach.mayEnd(state, isDeadEnd)) return { path: pathTo(state, parents) };
    yield;
  }
  const onRound = yield* findRound(reach, queue, colours);
  if (onRound === undefined) return undefined;
  const path = pathTo(onRound, parents);
  const round = yield* shortestRound(reach, onRound, colours);
  return { path: [...path, ...round], loopsTo: path.length - 1 };
}

/** Whether a property holds in every initial state. No run can then violate it. */
export function isMetAtStart(reach: ReachedStates<unknown, unknown>, property: number): boolean {
  for (let state = 0; state < reach.store.size; state++) {
    if (reach.store.parentOf(state) < 0 && reach.failure(property, state) !== undefined)
      return false;
  }
  return reach.store.size > 0;
}

/** A state that can reach itself again without the property holding in between. */
function* findRound(
  reach: ReachedStates<unknown, unknown>,
  queue: readonly number[],
  colours: Uint8Array,
): Generator<void, number | undefined> {
  for (const root of queue) {
    if (colours[root] !== QUEUED) continue;
    // Depth first without recursion. A frame is the list of untried successors of one state; all frames
    // share one array.
    const way: number[] = [];
    const frames: number[] = [];
    const untried: number[] = [root];
    while (untried.length > 0 || way.length > 0) {
      const last = way.at(-1);
      if (last !== undefined && untried.length === frames.at(-1)) {
        colours[last] = DONE;
        way.pop();
        frames.pop();
        continue;
      }
      const state = untried.pop();
      if (state === undefined) break;
      if (colours[state] === ON_WAY) return state;
      if (colours[state] !== QUEUED || !reach.wasExpanded(state)) continue;
      colours[state] = ON_WAY;
      way.push(state);
      frames.push(untried.length);
      reach.revisit(state, (next) => {
        const colour = next < 0 ? MEETS : colours[next];
        if (next !== state && (colour === QUEUED || colour === ON_WAY)) untried.push(next);
      });
      yield;
    }
  }
  return undefined;
}

/** The states of a shortest loop from `state` back to it, excluding `state` itself. */
function* shortestRound(
  reach: ReachedStates<unknown, unknown>,
  state: number,
  colours: Uint8Array,
): Generator<void, readonly number[]> {
  const parents = new Int32Array(reach.store.size).fill(-1);
  const queue = [state];
  for (const at of queue) {
    let isRound = false;
    if (!reach.wasExpanded(at)) continue;
    reach.revisit(at, (next) => {
      if (next < 0 || next === at) return;
      if (next === state) isRound = true;
      else if ((colours[next] ?? UNKNOWN) >= QUEUED && parents[next] === -1) {
        parents[next] = at;
        queue.push(next);
      }
    });
    if (isRound) return pathTo(at, parents).slice(1);
    yield;
  }
  return [];
}

function pathTo(state: number, parents: Int32Array): number[] {
  const path: number[] = [];
  for (let at = state; at >= 0; at = parents[at] ?? -1) path.push(at);
  return path.toReversed();
}

const UNKNOWN = 0;
const MEETS = 1;
const FRESH = 2;
const QUEUED = 3;
const ON_WAY = 4;
const DONE = 5;
