import { expectOptions } from '@netsplit/simulator/parts';

/** Limits of a search. {@link SearchResult.bound} names the one that ended it. */
export interface Bounds {
  /** The maximum number of states in a run, including its initial state. */
  readonly depth?: number;
  /** The maximum number of distinct states. */
  readonly states?: number;
  /**
   * The maximum memory of the search and its space, in bytes. Default: half of what is free. A search also ends when
   * the heap of Node.js is nearly full (`--max-old-space-size`).
   */
  readonly memoryBytes?: number;
  /** The maximum real time, in milliseconds. */
  readonly timeMs?: number;
}

/**
 * The options of a search. With the same options it finds the same states in the same order, unless
 * `timeMs` ends it.
 */
export interface SearchOptions extends Bounds {
  /**
   * `breadth` (the default) finds shortest counterexamples. `depth` reaches long runs early. `dives` follows random
   * runs from states of all depths: it is the likeliest to find a violation in a space that is too large to finish.
   * `random` walks from the initial states, and checks all successors on the way. It never proves a property.
   */
  readonly strategy?: StrategyName;
  /** The seed of dives and random walks. Default: 1. */
  readonly seed?: number;
  /**
   * The number of random walks. Default: 1,000. Their maximum length is {@link Bounds.depth}, or 1,000
   * states.
   */
  readonly walks?: number;
  /**
   * Continue after a violation, to decide the other properties and complete the counts. Default: stop.
   */
  readonly keepGoing?: boolean;
  /**
   * A breadth-first search of a cluster uses a second thread once it has this many states. It finds the same states in the same
   * order. The thread pays from about 200,000. Models, and clusters with `allows`, always use one thread. Default: never.
   */
  readonly secondThreadAfter?: number;
}

/** Warns of an unknown option. @throws {RangeError} for a misspelled one */
export function expectSearchOptions(options: SearchOptions): void {
  expectOptions('a search', options, {
    depth: true,
    states: true,
    memoryBytes: true,
    timeMs: true,
    strategy: true,
    seed: true,
    walks: true,
    keepGoing: true,
    secondThreadAfter: true,
  });
}

/** The order in which states are visited. See {@link SearchOptions}. */
export type StrategyName = 'breadth' | 'depth' | 'dives' | 'random';

/**
 * The reason why a search ended early. `walks`: all random walks are complete. `messages`: states with
 * more messages under way were omitted. `stopped`: the caller stopped it. The others are {@link
 * Bounds}.
 */
export type Bound = 'depth' | 'states' | 'memory' | 'time' | 'walks' | 'messages' | 'stopped';
