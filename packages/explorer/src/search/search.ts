import { expectOneOf } from '@netsplit/simulator/parts';
import type { Space } from '../space/space.ts';
import { breadthFirst } from './breadth-first.ts';
import { depthFirst } from './depth-first.ts';
import { dives } from './dives.ts';
import { shorten, type Shortened } from './shorten.ts';
import { type Escape, findEscape, isMetAtStart } from './eventually.ts';
import { isHeapFull, memoryBound } from './memory.ts';
import {
  type Bound,
  expectSearchOptions,
  type SearchOptions,
  type StrategyName,
} from './options.ts';
import { randomWalk } from './random-walk.ts';
import { ReachedStates } from './reached-states.ts';
import type { Progress, PropertyResult, SearchResult } from './result.ts';

type Strategy = (reach: ReachedStates<unknown, unknown>) => Generator<void>;

const STRATEGIES: Readonly<Record<StrategyName, Strategy>> = {
  breadth: breadthFirst,
  depth: depthFirst,
  dives,
  random: randomWalk,
};

/**
 * A search in time slices, so that a program can show its progress or stop it.
 *
 * ```ts
 * const search = new Search(space, { states: 1_000_000 });
 * while (search.advance(50)) show(search.progress);
 * const { complete, properties } = search.result();
 * ```
 */
export class Search<State, Action> {
  readonly #reach: ReachedStates<State, Action>;
  readonly #work: Generator<void>;
  readonly #escapes = new Map<number, Escape>();
  readonly #shortened = new Map<number, Shortened<State, Action>>();
  /** The `eventually` properties whose check is complete. */
  readonly #metAtStart = new Set<number>();
  readonly #settled = new Set<number>();
  #phase: Progress['phase'] = 'searching';
  readonly #memoryBytes: number;
  /** Whether all reachable states were expanded. */
  #complete = false;
  #ms = 0;
  /**
   * The number of steps between two looks at the clock. It adapts to the speed of the explored code.
   */
  #stride = 1;

  /**
   * @param space a model ({@link ModelSpace}), a cluster ({@link ClusterSpace}), or a space of your own
   * @param options by default breadth first, and without bounds but for the memory of this machine
   */
  constructor(space: Space<State, Action>, options: SearchOptions = {}) {
    expectSearchOptions(options);
    expectOneOf('strategy', options.strategy ?? 'breadth', Object.keys(STRATEGIES));
    for (const { kind, name } of space.properties)
      expectOneOf(`the kind of “${name}”`, kind, ['always', 'sometimes', 'eventually']);
    this.#reach = new ReachedStates(space, options);
    this.#memoryBytes = options.memoryBytes ?? memoryBound();
    this.#work = this.#run(STRATEGIES[options.strategy ?? 'breadth']);
  }

  /** The progress so far. Also available after the search. */
  get progress(): Progress {
    const { store, generated, depth, queue, bytes } = this.#reach;
    return {
      distinct: store.size,
      generated,
      depth,
      queue,
      bytes,
      ms: this.#ms,
      phase: this.#phase,
    };
  }

  /**
   * Searches for about `forMs` milliseconds. Returns whether there is more to do.
   *
   * @throws {SpaceFailure} if the explored code throws, or returns an invalid state
   */
  advance(forMs = Infinity): boolean {
    const { timeMs = Infinity } = this.#reach.options;
    const begun = performance.now();
    const before = this.#ms;
    let last = begun;
    while (this.#phase !== 'done') {
      this.#steps();
      const now = performance.now();
      this.#stride =
        now - last > 2 ? Math.max(1, this.#stride >> 1) : Math.min(256, this.#stride + 1);
      last = now;
      this.#ms = before + now - begun;
      if (this.#ms > timeMs) this.stop('time');
      if (this.#reach.bytes > this.#memoryBytes) this.#reach.forgetEdges();
      const { bytes, store } = this.#reach;
      if (bytes > this.#memoryBytes || isHeapFull(store.size)) this.stop('memory');
      if (now - begun >= forMs) break;
    }
    return this.#phase !== 'done';
  }

  /**
   * Ends the search now. {@link result} has the results so far.
   *
   * @throws {SpaceFailure}
   */
  stop(bound: Bound = 'stopped'): void {
    if (this.#phase === 'done') return;
    this.#reach.bound = bound;
    this.#end();
  }

  #end(): void {
    this.#phase = 'done';
    this.#reach.close();
    this.#reach.space.verify?.();
  }

  /** The results so far. */
  result(): SearchResult<State, Action> {
    const reach = this.#reach;
    const isCutShort = reach.space.isCutShort === true;
    const bound = reach.bound ?? (isCutShort ? 'messages' : undefined);
    const properties = reach.space.properties.map((_, property) => this.#resultOf(property));
    return {
      distinct: reach.store.size,
      generated: reach.generated,
      depth: reach.depth,
      ms: this.#ms,
      bytes: reach.bytes,
      complete: this.#complete && !isCutShort,
      ...(bound === undefined ? {} : { bound }),
      properties: isCutShort ? properties.map(withOmittedStates) : properties,
    };
  }

  #steps(): void {
    try {
      for (let step = 0; step < this.#stride; step++) {
        if (this.#work.next().done === true) {
          this.#end();
          return;
        }
      }
    } catch (error) {
      this.#reach.close();
      // V8 reports exhausted memory only by these messages: for an array, or for a Map of more than
      // 2^24 entries.
      if (!(error instanceof RangeError) || !OUT_OF_ROOM.test(error.message)) throw error;
      this.stop('memory');
    }
  }

  *#run(strategy: Strategy): Generator<void> {
    const reach = this.#reach as ReachedStates<unknown, unknown>;
    yield* strategy(reach);
    if (strategy === dives) yield* this.#shorten();
    if (reach.violated) return;
    this.#complete = reach.bound === undefined;
    this.#phase = 'deciding';
    for (const [property, { kind }] of reach.space.properties.entries()) {
      if (kind !== 'eventually') continue;
      if (isMetAtStart(reach, property)) this.#metAtStart.add(property);
      const escape = yield* findEscape(reach, property);
      this.#settled.add(property);
      if (escape === undefined) continue;
      this.#escapes.set(property, escape);
      if (reach.options.keepGoing !== true) return;
    }
  }

  /** A dive takes many steps that do not matter. */
  *#shorten(): Generator<void> {
    for (const [property, { state, why }] of this.#reach.decisive) {
      const found = why === undefined ? undefined : yield* shorten(this.#reach, property, state);
      if (found !== undefined) this.#shortened.set(property, found);
    }
  }

  #resultOf(property: number): PropertyResult<State, Action> {
    const reach = this.#reach;
    const { kind, name } = reach.space.properties[property] ?? { kind: 'always', name: '' };
    const escape = this.#escapes.get(property);
    if (escape !== undefined) {
      const last = escape.path.at(-1) ?? 0;
      const why = reach.failure(property, last);
      const run = reach.runThrough(escape.path, escape.loopsTo);
      return { kind, name, verdict: 'violated', why, run };
    }
    const shortened = this.#shortened.get(property);
    if (shortened !== undefined) return { kind, name, verdict: 'violated', ...shortened };
    const decisive = reach.decisive.get(property);
    if (decisive !== undefined) {
      const { state, why } = decisive;
      const run = reach.runTo(state);
      return kind === 'always'
        ? { kind, name, verdict: 'violated', why, run }
        : { kind, name, verdict: 'holds', run };
    }
    const trivially = this.#metAtStart.has(property) && ({ isMetAtStart: true } as const);
    const isDecided = this.#complete && (kind !== 'eventually' || this.#settled.has(property));
    if (!isDecided)
      return { kind, name, verdict: 'unknown', why: this.#whyUnknown(), ...trivially };
    if (kind !== 'sometimes') return { kind, name, verdict: 'holds', ...trivially };
    const why = 'no reachable state meets it';
    const run = reach.store.size > 0 ? reach.runTo(0) : undefined;
    return { kind, name, verdict: 'violated', why, ...(run === undefined ? {} : { run }) };
  }

  #whyUnknown(): string {
    const { bound, violated } = this.#reach;
    if (violated || (bound === undefined && this.#escapes.size > 0))
      return 'the search ended at a violation of another property';
    return bound === undefined ? 'the search has not finished' : UNKNOWN_BECAUSE[bound];
  }
}

/** Takes back a verdict about all states. */
function withOmittedStates<State, Action>(
  property: PropertyResult<State, Action>,
): PropertyResult<State, Action> {
  const isAboutAll = property.verdict === (property.kind === 'sometimes' ? 'violated' : 'holds');
  return isAboutAll ? { ...property, verdict: 'unknown', why: UNKNOWN_BECAUSE.messages } : property;
}

const OUT_OF_ROOM = /allocation failed|array length|Map maximum size exceeded/i;

const UNKNOWN_BECAUSE: Readonly<Record<Bound, string>> = {
  depth: 'there are states beyond the bound on depth',
  states: 'there are more states than the bound on states',
  memory: 'the bound on memory was reached',
  time: 'the bound on time was reached',
  walks: 'random walks visit only some of the states',
  messages: 'states with more messages under way were omitted',
  stopped: 'the search was stopped',
};
