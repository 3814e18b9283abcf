/** The calls that a test made to a lab's functions, up to its failure. */
export interface Calls {
  readonly count: number;
  /**
   * The calls that the failure is about: the one that threw, those that the test names, or else all calls if they are few.
   * Empty if the wrong one is unknown.
   */
  readonly marked: readonly Call[];
  /** The numbers of the marked calls, or else of the last one. `--lines` follows these by default. */
  readonly followed: readonly number[];
  /** The last lines that the functions printed with `console`. */
  readonly printed: readonly PrintedInCall[];
  /** The number of earlier lines. */
  readonly printedBefore: number;
}

/** A call of a function. */
export interface Call {
  /** From 1. */
  readonly number: number;
  readonly name: string;
  /** The arguments and the result. Absent if they are too long to read. A call that did not return has no result. */
  readonly json?: { readonly args: string; readonly result?: string };
}

/** A line that a function printed. */
export interface PrintedInCall {
  /** The number of the call, from 1. */
  readonly call: number;
  readonly name: string;
  readonly text: string;
}

/** For the arguments and the result together, in characters of JSON. */
const LONGEST_CALL = 600;
const FEW_CALLS = 3;
const MOST_LINES = 12;
const LONGEST_LINE = 2000;

/** Keeps what a report may need of the calls of one run. A test may make millions. */
export class CallLog {
  /** The number of calls that have begun. */
  count = 0;
  /** Gets every call that has returned, and every printed line. */
  watch: ((entry: Call | PrintedInCall) => void) | undefined;
  #name = '';
  /** The arguments of the present call, until it has returned. */
  #open: readonly unknown[] | undefined;
  readonly #first: Call[] = [];
  readonly #byResult = new WeakMap<object, Call>();
  #blamed: readonly Call[] = [];
  readonly #printed: PrintedInCall[] = [];
  #printedBefore = 0;

  /** Notes that a call begins. */
  began(name: string, args: readonly unknown[]): void {
    this.count += 1;
    this.#name = name;
    this.#open = args;
  }

  /** Notes a line that the present call printed. */
  readonly print = (line: string): void => {
    const text = line.length > LONGEST_LINE ? `${line.slice(0, LONGEST_LINE)}…` : line;
    const printed = { call: this.count, name: this.#name, text };
    this.watch?.(printed);
    if (this.#printed.push(printed) <= MOST_LINES) return;
    this.#printed.shift();
    this.#printedBefore += 1;
  };

  /** Notes the values of the present call. */
  returned(args: readonly unknown[], result: unknown): void {
    this.#open = undefined;
    // The texts are made at once, because the test may change the values.
    const call = { number: this.count, name: this.#name, json: shortJson(args, result) };
    this.watch?.(call);
    if (this.count <= FEW_CALLS) this.#first.push(call);
    if (typeof result === 'object' && result !== null) this.#byResult.set(result, call);
  }

  /** Marks the call that returned this very object. For a list of such objects, marks all their calls. */
  blame(wrong: object): void {
    const results: readonly object[] =
      Array.isArray(wrong) && !this.#byResult.has(wrong) ? wrong : [wrong];
    const calls = new Set(results.flatMap((result) => this.#byResult.get(result) ?? []));
    this.#blamed = [...calls].toSorted((one, other) => one.number - other.number);
  }

  /** Undefined before the first call. */
  get calls(): Calls | undefined {
    const { count } = this;
    if (count === 0) return undefined;
    const marked = this.#marked();
    return {
      count,
      marked,
      followed: marked.length === 0 ? [count] : marked.map(({ number }) => number),
      printed: [...this.#printed],
      printedBefore: this.#printedBefore,
    };
  }

  #marked(): readonly Call[] {
    if (this.#open !== undefined) {
      const args = shortJson(this.#open, null)?.args;
      return [{ number: this.count, name: this.#name, json: args === undefined ? args : { args } }];
    }
    if (this.#blamed.length > 0) return this.#blamed;
    return this.count <= FEW_CALLS ? [...this.#first] : [];
  }
}

function shortJson(args: readonly unknown[], result: unknown): Call['json'] {
  if (roomAfter([args, result], LONGEST_CALL) < 0) return undefined;
  const json = { args: JSON.stringify(args), result: JSON.stringify(result ?? null) };
  return json.args.length + json.result.length <= LONGEST_CALL ? json : undefined;
}

/** Subtracts the least length of a value's JSON. It stops below zero, so a large value costs no more than a small one. */
function roomAfter(value: unknown, room: number): number {
  if (typeof value === 'string') return room - value.length - 2;
  if (typeof value !== 'object' || value === null) return room - 1;
  const parts: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
  let left = room - parts.length;
  for (let at = 0; at < parts.length && left >= 0; at++) left = roomAfter(parts[at], left);
  return left;
}
