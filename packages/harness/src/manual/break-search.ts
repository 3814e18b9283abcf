import { ManualScheduler, makeChoice, type SessionChoice } from '@netsplit/simulator';
import type { Cluster } from '../cluster/cluster.ts';
import { Violated, type Violation } from '../contract/violation.ts';
import { factsOf } from './facts.ts';
import { type Interference, interferenceOf } from './interference.ts';
import { type Law, whyNotApplicable } from './laws.ts';
import type { ManualRun } from './manual-run.ts';
import { type BreakBounds, choicesIn, type Step } from './steps.ts';

/** The progress of a search. */
export interface BreakProgress {
  readonly states: number;
  /** All runs of this many steps have been tried. */
  readonly depth: number;
}

/** The result of a search. */
export type BreakAnswer =
  | {
      readonly kind: 'breaks';
      /** The shortest way from the starting event to the violation. */
      readonly choices: readonly SessionChoice[];
      readonly law?: Law;
      readonly violation: Violation;
      readonly states: number;
    }
  | {
      readonly kind: 'holds';
      readonly states: number;
      /** All runs of up to so many steps were tried. */
      readonly depth: number;
      /** The reason for the end: every state was seen, or a bound was reached. */
      readonly ended: 'all' | 'depth' | 'states' | 'stopped';
      /** The first law that broke in a run to which it does not apply. */
      readonly excused?: Law;
    };

/** A state, as the steps that lead there. */
interface SearchState {
  readonly steps: readonly Step[];
  /** The events that each node has seen since the start; `*` has lost and copied messages and crashes. */
  readonly seen: ReadonlyMap<string, string>;
  readonly interference: readonly Interference[];
}

/**
 * Searches for a run from here that breaks a law. It tries all orders of the pending events, breadth first, and therefore
 * finds the shortest run. A law counts only in the runs that it applies to.
 *
 * Two runs count as one state if every node has seen the same events in the same order. Clock readings are ignored.
 */
export class BreakSearch {
  readonly #base: Cluster;
  readonly #laws: readonly Law[];
  readonly #bounds: Required<BreakBounds>;
  readonly #known = new Set<string>();
  #level: SearchState[];
  #next: SearchState[] = [];
  #at = 0;
  #depth = 0;
  #excused: Law | undefined;
  #answer: BreakAnswer | undefined;

  /**
   * @param run the starting point; it is not changed
   * @param laws those that hold so far; @throws {RangeError} if the run is over
   */
  constructor(run: ManualRun, laws: readonly Law[], bounds: BreakBounds = {}) {
    if (run.end !== undefined) throw new RangeError(`the run is over: ${run.end.sentence}`);
    this.#base = run.cluster;
    this.#laws = laws;
    this.#level = [{ steps: [], seen: new Map(), interference: run.interference }];
    const { depth = 8, states = 20_000, drops = 1, duplicates = 1, crashes = 1 } = bounds;
    this.#bounds = { depth, states, drops, duplicates, crashes };
  }

  /** The number of states, and the number of steps up to which all runs were tried. */
  get progress(): BreakProgress {
    return { states: this.#known.size, depth: this.#depth };
  }

  /** The result, once the search is over. */
  get answer(): BreakAnswer | undefined {
    return this.#answer;
  }

  /** Ends the search where it is. */
  stop(): void {
    this.#finish('stopped');
  }

  /** Searches for about this long, in milliseconds of real time. Returns false once the search is over. */
  advance(forMs: number): boolean {
    const until = performance.now() + forMs;
    while (this.#answer === undefined && performance.now() < until) this.#expandNext();
    return this.#answer === undefined;
  }

  #expandNext(): void {
    const place = this.#level[this.#at];
    if (place !== undefined) {
      this.#at += 1;
      this.#expand(place);
      return;
    }
    this.#depth += 1;
    if (this.#next.length === 0) this.#finish('all');
    else if (this.#depth >= this.#bounds.depth) this.#finish('depth');
    this.#level = this.#next;
    this.#next = [];
    this.#at = 0;
  }

  #expand(place: SearchState): void {
    const parent = this.#base.fork(new ManualScheduler());
    // This step was searched before, and nothing broke.
    const scheduler = parent.spec.scheduler as ManualScheduler;
    for (const { choices } of place.steps) {
      for (const choice of choices) makeChoice(parent, scheduler, choice, 1);
    }
    for (const step of choicesIn(parent, place.steps, this.#bounds)) {
      const added = step.choices.flatMap((choice) => interferenceOf(choice, parent));
      if (added.includes('overtaking')) continue;
      const seen = after(place.seen, step);
      const key = keyOf(seen);
      if (this.#known.has(key)) continue;
      this.#known.add(key);
      const next = {
        steps: [...place.steps, step],
        seen,
        interference: [...place.interference, ...added],
      };
      if (!this.#holds(parent, step, next)) return;
      this.#next.push(next);
      if (this.#known.size >= this.#bounds.states) return this.#finish('states');
    }
  }

  #holds(parent: Cluster, { choices }: Step, { steps, interference }: SearchState): boolean {
    const broken: { law: Law }[] = [];
    const scheduler = new ManualScheduler();
    const invariants = this.#laws.map((law) => ({
      ...law.invariant,
      watch: (report: Parameters<typeof law.invariant.watch>[0], cluster: Cluster) => {
        const observer = law.invariant.watch((sentence, at) => {
          if (whyNotApplicable(law, factsOf(cluster, interference)) !== undefined) {
            this.#excused ??= law;
            return;
          }
          broken.push({ law });
          report(sentence, at);
        }, cluster);
        let hasThrown = false;
        return (act: Parameters<typeof observer>[0]) => {
          if (hasThrown) return;
          try {
            observer(act);
          } catch {
            // As in a run by hand: a law that throws was made for other runs.
            hasThrown = true;
          }
        };
      },
    }));
    try {
      const child = parent.fork(scheduler, invariants);
      for (const choice of choices) makeChoice(child, scheduler, choice, 1);
      return true;
    } catch (thrown) {
      if (!(thrown instanceof Violated)) throw thrown;
      this.#answer = {
        kind: 'breaks',
        choices: steps.flatMap((step) => step.choices),
        ...(broken[0] === undefined ? {} : { law: broken[0].law }),
        violation: thrown.violation,
        states: this.#known.size,
      };
      return false;
    }
  }

  #finish(ended: 'all' | 'depth' | 'states' | 'stopped'): void {
    this.#answer ??= {
      kind: 'holds',
      states: this.#known.size,
      depth: this.#depth,
      ended,
      ...(this.#excused && { excused: this.#excused }),
    };
  }
}

function after(seen: ReadonlyMap<string, string>, { node, input }: Step): Map<string, string> {
  const now = new Map(seen);
  const before = seen.get(node) ?? '';
  // Nodes cannot see the order of lost messages and crashes.
  if (node === '*') now.set('*', [...before.split('\n'), input].sort().join('\n'));
  else now.set(node, `${before}\n${input}`);
  return now;
}

function keyOf(seen: ReadonlyMap<string, string>): string {
  return [...seen]
    .map(([node, inputs]) => `${node}:${inputs}`)
    .sort()
    .join('\0');
}
