import { drawAt, streamKey } from '@netsplit/simulator';
import { emptyRow } from '../space/row.ts';
import type { ReachedStates } from './reached-states.ts';

/** A space may have runs without an end. A later dive can go on from the last state. */
const LONGEST_DIVE = 100;
/** Most steps of a cluster could be a fault. Without this restraint, a dive would use up its faults in its first steps. */
const STEPS_PER_FAULT = 10;

/**
 * Follows a random run through new states to its end, and begins the next one at a waiting state of a random depth. Breadth first
 * spends its states on the first steps of all runs, and depth first on the last steps of one. Dives spread them over all depths, and
 * still reach every state in the end. Yields after each state.
 */
export function* dives(reach: ReachedStates<unknown, unknown>): Generator<void> {
  const { options, space, store } = reach;
  const { a, b } = streamKey(String(options.seed ?? 1), 'explorer', 'dive');
  let draws = 0;
  const draw = (among: number): number => drawAt(a, b, draws++) % among;
  const row = emptyRow();
  const budgetsOf = (state: number): number | undefined => {
    store.read(state, row);
    return space.usedBudgets?.(row);
  };
  const choose = (from: number, among: readonly number[]): number | undefined => {
    const used = budgetsOf(from);
    const isSparing = used !== undefined && draw(STEPS_PER_FAULT) !== 0;
    const free = isSparing ? among.filter((state) => budgetsOf(state) === used) : [];
    const choices = free.length > 0 ? free : among;
    return choices[draw(Math.max(1, choices.length))];
  };
  const waiting = new WaitingStates(draw);
  const found: number[] = [];
  const collect = (state: number, isNew: boolean): void => void (isNew && found.push(state));
  reach.begin(collect);
  for (const state of found) waiting.add(state, 1);
  for (let start = waiting.take(); start !== undefined; start = waiting.take()) {
    let state: number | undefined = start.state;
    for (let { depth } = start; state !== undefined; depth++) {
      if (reach.over) return;
      found.length = 0;
      if (depth < (options.depth ?? Infinity)) reach.expand(state, collect);
      else if (reach.bound === undefined) reach.probe(state);
      if (found.length > 0) reach.depth = Math.max(reach.depth, depth + 1);
      state = depth - start.depth < LONGEST_DIVE ? choose(state, found) : undefined;
      for (const other of found) if (other !== state) waiting.add(other, depth + 1);
      reach.queue = waiting.size;
      yield;
    }
  }
}

interface Level {
  readonly depth: number;
  readonly states: number[];
}

/** The states that are not yet expanded. Each depth is equally likely to be taken, however many states it has. */
class WaitingStates {
  size = 0;
  readonly #draw: (among: number) => number;
  readonly #byDepth = new Map<number, Level>();
  /** The levels that have states. */
  readonly #levels: Level[] = [];

  constructor(draw: (among: number) => number) {
    this.#draw = draw;
  }

  add(state: number, depth: number): void {
    const level = this.#byDepth.get(depth) ?? { depth, states: [] };
    if (level.states.push(state) === 1) {
      this.#byDepth.set(depth, level);
      this.#levels.push(level);
    }
    this.size++;
  }

  take(): { readonly state: number; readonly depth: number } | undefined {
    if (this.size === 0) return undefined;
    const at = this.#draw(this.#levels.length);
    const { depth, states } = this.#levels[at] as Level;
    const state = takeOut(states, this.#draw(states.length));
    if (states.length === 0) {
      takeOut(this.#levels, at);
      this.#byDepth.delete(depth);
    }
    this.size--;
    return { state, depth };
  }
}

/** Removes an item in constant time: the last one takes its place. */
function takeOut<Item>(items: Item[], at: number): Item {
  const item = items[at] as Item;
  items[at] = items.at(-1) as Item;
  items.pop();
  return item;
}
