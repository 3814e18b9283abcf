import type { Subject } from '@netsplit/harness';
import type { ComingEvent } from '@netsplit/simulator/host';
import { ProgramFailed } from './program-failed.ts';
import type { Answer } from './protocol.ts';

type SearchResult = ReturnType<ReturnType<Subject['search']>['result']>;

/** A node that can try an event on a copy of itself. */
interface Twin {
  tryOut(event: ComingEvent, nowMs: number): Answer<'event'>;
  release(): void;
}

/** A state as the program shows it, with what the search has done in it. */
export interface ShownState {
  readonly id: string;
  readonly size: number;
  readonly steps: { event: ComingEvent; nowMs: number; outcome: string }[];
  visits: number;
}

/** These limits keep the check below a second, and its memory small. */
const MOST_CHARACTERS = 4_000_000;
const MOST_TWINS = 400;
const MOST_TRIES = 1000;

/**
 * A search takes two nodes with the same state for one. If a program's `state` leaves out data, the search misses runs, and finds some
 * that cannot happen. This check keeps a sample of the nodes that came to a known state, and gives them the events that the search
 * has tried in that state. It can miss data that is left out.
 */
export class StateCheck {
  readonly #states = new Map<string, ShownState>();
  readonly #twins: { readonly node: Twin; readonly state: ShownState }[] = [];
  #characters = 0;
  /** A node that has acted differently in the same state. */
  #suspect: string | undefined;

  /** Notes that a node has come to a state. Returns undefined when the check has no more room. */
  visit(id: string, shown: () => unknown, copy: () => Twin): ShownState | undefined {
    if (this.#characters > MOST_CHARACTERS) return undefined;
    const text = JSON.stringify([id, shown()]);
    let state = this.#states.get(text);
    if (state === undefined) {
      this.#states.set(text, (state = { id, size: text.length, steps: [], visits: 0 }));
      this.#characters += state.size;
    } else if (Number.isInteger(Math.log2(++state.visits)) && this.#twins.length < MOST_TWINS) {
      // Ever fewer visits are kept, so that one state does not fill the sample.
      this.#twins.push({ node: copy(), state });
      this.#characters += state.size;
    }
    return state;
  }

  noteStep(state: ShownState, event: ComingEvent, nowMs: number, answer: Answer<'event'>): void {
    if (this.#characters > MOST_CHARACTERS) return;
    const outcome = outcomeOf(answer);
    state.steps.push({ event, nowMs, outcome });
    this.#characters += outcome.length + JSON.stringify(event).length;
  }

  /** The result of a search, without the claims that rest on the states if those proved wrong. */
  judged(result: SearchResult): SearchResult {
    this.#tryTwins();
    if (this.#suspect === undefined) return result;
    const note = `This run may not be possible: ${this.#suspect} acted in two ways in what the program shows as one state. Its \`state\` leaves out data, such as a global variable or the order of a set`;
    const { bound: _bound, ...rest } = result;
    const properties = result.properties.map((one) =>
      one.verdict === 'violated' && one.kind === 'always'
        ? { ...one, why: `${one.why ?? `this does not hold: ${one.name}`}. ${note}` }
        : one,
    );
    return { ...rest, complete: false, hasHiddenState: true, properties };
  }

  /** The twins take turns, each with the latest steps of its state first. */
  #tryTwins(): void {
    const twins = this.#twins.splice(0);
    const tries = twins
      .flatMap(({ node, state: { id, steps } }) =>
        steps
          .slice(-MOST_TRIES)
          .toReversed()
          .map((step, turn) => ({ node, id, step, turn })),
      )
      .sort((one, other) => one.turn - other.turn)
      .slice(0, MOST_TRIES);
    try {
      this.#suspect ??= tries.find(
        ({ node, step }) => outcomeOf(node.tryOut(step.event, step.nowMs)) !== step.outcome,
      )?.id;
    } catch (error) {
      // A program that has ended cannot be checked.
      if (!(error instanceof ProgramFailed)) throw error;
    }
    for (const { node } of twins) node.release();
  }
}

/** A search knows no delays, and no order among the effects of one event. */
function outcomeOf({ effects, error }: Answer<'event'>): string {
  const texts = effects
    .filter((effect) => effect.do !== 'log' && effect.do !== 'note')
    .map((effect) => JSON.stringify({ ...effect, delayMs: undefined }));
  return [...texts.sort(), error !== undefined].join();
}
