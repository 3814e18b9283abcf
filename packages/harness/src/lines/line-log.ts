import type { ProbedSource, Probes, Statement } from './probed-source.ts';
import { valueText } from './value-text.ts';

/** A statement that ran in an event. */
export interface RunLine {
  /** `src/server.ts` */
  readonly file: string;
  readonly line: number;
  /** The statement on one line; of an `if`, a `switch` or a loop, the head. */
  readonly text: string;
  /** The number of calls between the handler and this statement. */
  readonly depth: number;
  /** The operands and the result of its condition, the value that it assigns or returns, or the arguments of its call. */
  readonly values?: string;
}

/** The statements of the code under test that ran in one event or one call, in order. */
export interface EventLines {
  /** The number of the event or the call. */
  readonly n: number;
  readonly lines: readonly RunLine[];
  /** The handler ran more statements than are kept. */
  readonly isCut: boolean;
  /** The followed code ran out of stack or time, here or earlier, and the plain code does not. The statements end there. */
  readonly isAbandoned?: true;
  /** Files whose statements are missing, because they have syntax that only the compiler knows. */
  readonly unreadFiles?: readonly string[];
}

interface Begun {
  readonly statement: Statement;
  readonly depth: number;
  readonly values: Map<number, string>;
}

const MOST_STATEMENTS = 20_000;

/** Keeps the statements that rewritten code reports during some events. */
export class LineLog {
  readonly #source: ProbedSource;
  readonly #events: ReadonlyMap<number, Begun[]>;
  readonly #cut = new Set<number>();
  /** For each open call, the statement that runs in it. */
  readonly #calls: (Begun | undefined)[] = [];
  /** The number of the event whose handler runs, or of the present call. */
  present: () => number = () => 0;

  constructor(source: ProbedSource, events: readonly number[]) {
    this.#source = source;
    this.#events = new Map(events.map((n) => [n, []]));
  }

  readonly probes: Probes = {
    enter: () => void this.#calls.push(undefined),
    leave: () => void this.#calls.pop(),
    at: (index) => {
      const depth = this.#calls.length - 1;
      if (depth >= 0) this.#calls[depth] = this.#begin(index, depth);
    },
    value: (slot, value) => {
      this.#calls.at(-1)?.values.set(slot, valueText(value));
      return value;
    },
  };

  /** Drops the statements so far, before the same events run again. */
  clear(): void {
    for (const kept of this.#events.values()) kept.length = 0;
    this.#cut.clear();
  }

  #begin(index: number, depth: number): Begun | undefined {
    const n = this.present();
    const kept = this.#events.get(n);
    const statement = this.#source.statements[index];
    if (kept === undefined || statement === undefined) return undefined;
    if (kept.length === MOST_STATEMENTS) {
      this.#cut.add(n);
      return undefined;
    }
    const begun = { statement, depth, values: new Map() };
    kept.push(begun);
    return begun;
  }

  get events(): readonly EventLines[] {
    const { unreadFiles } = this.#source;
    return [...this.#events].map(([n, begun]) => ({
      n,
      lines: begun.map(({ statement: { values: shown, ...statement }, depth, values }) => {
        const text = shown(values);
        return { ...statement, depth, ...(text !== undefined && { values: text }) };
      }),
      isCut: this.#cut.has(n),
      ...(unreadFiles.length > 0 && { unreadFiles }),
    }));
  }
}
