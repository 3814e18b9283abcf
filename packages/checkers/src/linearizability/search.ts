import { Steps } from '../steps.ts';
import type { Operation } from '../history.ts';
import type { Model } from '../model.ts';
import { type Events, eventsOf } from './events.ts';
import { VisitedRows } from '../visited.ts';

/**
 * The search for an order of one partition's operations, after Wing and Gong, with Lowe's memory of configurations.
 *
 * It walks a list of invocations and returns. An operation whose invocation comes before any return may come next: if the
 * model allows it, its events leave the list, and the walk begins again at the head. If the walk meets a return, that
 * operation should have come earlier: the last choice is taken back. Each configuration (a state and the set of operations
 * done) is visited once. When no return is left, an order is found.
 *
 * Operations that only read are tried first. A read that fits is never taken back alone: whatever is possible without the
 * read is also possible after it.
 *
 * The search stops when its steps are used up, and can be continued.
 *
 * @see Wing and Gong 1993, "Testing and verifying concurrent objects"; Lowe 2017, "Testing for linearizability"
 */
export class Search {
  readonly events: Events;
  readonly steps: Steps;
  /** The steps taken: attempts to place an operation next in the order. */
  taken = 0;
  readonly #visited = new VisitedRows();
  readonly #count: number;
  // The list: the node of an event is its number, and the head comes after all of them.
  readonly #next: Int32Array;
  readonly #prev: Int32Array;
  readonly #head: number;
  /** The operations done, one bit for each. */
  readonly #done: Int32Array;
  readonly #zobrist: Int32Array;
  // The chosen operations in order, and the state before each.
  readonly #stack: Int32Array;
  readonly #before: Int32Array;
  #depth = 0;
  #state = 0;
  #hash = 0;
  /** The first operation that returned and has no place yet. */
  #lowest = 0;
  #at: number;
  /** 1 while the walk tries operations that only read; 0 while it tries the others. */
  #reading = 1;
  #furthest: Furthest = { lowest: -1, order: new Int32Array(), state: 0 };

  /** @param tied for an operation, the one of its process that it must follow although their times touch */
  constructor(
    operations: readonly Operation[],
    model: Model,
    tied: ReadonlyMap<Operation, Operation>,
  ) {
    this.steps = new Steps(model);
    this.events = eventsOf(operations, model, this.steps, tied);
    const { order, operations: all, completed } = this.events;
    const count = all.length;
    this.#count = count;
    this.#head = 2 * count;
    this.#next = new Int32Array(2 * count + 1);
    this.#prev = new Int32Array(2 * count + 1);
    let last = this.#head;
    for (const event of order) {
      this.#next[last] = event;
      this.#prev[event] = last;
      last = event;
    }
    this.#next[last] = this.#head;
    this.#prev[this.#head] = last;
    this.#done = new Int32Array((count + 31) >>> 5);
    this.#zobrist = randomIntegers(count);
    this.#stack = new Int32Array(count);
    this.#before = new Int32Array(count);
    this.#at = this.#next[this.#head] as number;
    this.#visited.reserve(2 + 2 * this.#done.length);
    if (completed === 0) this.#at = this.#head;
  }

  get configurations(): number {
    return this.#visited.size;
  }

  /** The approximate size of the tables. */
  get bytes(): number {
    const { order, kinds, reach } = this.events;
    const lists = this.#next.byteLength * 2 + this.#stack.byteLength * 3;
    const arrays = order.byteLength + kinds.byteLength * 2 + reach.byteLength * 2;
    return this.#visited.bytes + this.steps.bytes + lists + arrays;
  }

  /** The chosen operations in order. If {@link run} succeeded, this is a valid order. */
  get order(): readonly Operation[] {
    return this.#operations(this.#stack.subarray(0, this.#depth));
  }

  /**
   * The order with which the search got furthest: of all orders tried, the one whose first missing operation returned last.
   * `stuck` is that operation.
   */
  get furthest(): {
    readonly order: readonly Operation[];
    readonly state: unknown;
    readonly stuck: Operation | undefined;
    readonly candidates: readonly Operation[];
  } {
    const { lowest, order, state } = this.#furthest;
    const { operations, order: events, predecessor } = this.events;
    const done = new Set([-1, ...order]);
    const candidates: Operation[] = [];
    for (const event of events) {
      if (event === this.#count + lowest) break;
      if (event < this.#count && !done.has(event) && done.has(predecessor[event] as number))
        candidates.push(operations[event] as Operation);
    }
    return {
      order: this.#operations(order),
      state: this.steps.states.at(state),
      stuck: operations[lowest],
      candidates,
    };
  }

  /**
   * Continues the search for `budget` steps. Returns whether there is an order, or undefined if that is not
   * known yet.
   */
  run(budget: number): boolean | undefined {
    const { kinds, readOnly, twin, predecessor, completed } = this.events;
    const { steps } = this;
    const next = this.#next;
    const count = this.#count;
    const limit = this.taken + budget;
    if (this.#lowest === completed) return true;
    let at = this.#at;
    let reading = this.#reading;
    for (;;) {
      if (at < count) {
        const earlier = twin[at] as number;
        const own = predecessor[at] as number;
        if (
          readOnly[at] !== reading ||
          (earlier >= 0 && !this.#isDone(earlier)) ||
          (own >= 0 && !this.#isDone(own))
        ) {
          at = next[at] as number;
          continue;
        }
        if (this.taken === limit) {
          this.#at = at;
          this.#reading = reading;
          return undefined;
        }
        this.taken += 1;
        const after = steps.step(this.#state, kinds[at] as number);
        // Skip operations that never returned and do not change the state.
        if (after >= 0 && (after !== this.#state || at < completed)) {
          if (this.#enter(at, after)) {
            if (this.#lowest === completed) return true;
            at = next[this.#head] as number;
            reading = 1;
            continue;
          }
          if (reading === 1) {
            // The configuration after this read was visited in vain. Reading first rules nothing out, so
            // take back the last choice.
            reading = 0;
            at = this.#head;
            continue;
          }
        }
        at = next[at] as number;
      } else if (reading === 1 && at !== this.#head) {
        reading = 0;
        at = next[this.#head] as number;
      } else {
        if (this.#lowest > this.#furthest.lowest) this.#remember();
        do {
          if (this.#depth === 0) return false;
          at = this.#takeBack();
        } while (readOnly[at] === 1);
        reading = 0;
        at = next[at] as number;
      }
    }
  }

  #isDone(operation: number): boolean {
    return (((this.#done[operation >>> 5] as number) >>> (operation & 31)) & 1) === 1;
  }

  /** Puts the operation next, unless the resulting configuration was visited before. */
  #enter(operation: number, after: number): boolean {
    const { completed } = this.events;
    this.#flip(operation);
    const lowest = this.#lowest;
    while (this.#lowest < completed && this.#isDone(this.#lowest)) this.#lowest += 1;
    if (this.#lowest < completed && !this.#isNew(after)) {
      this.#flip(operation);
      this.#lowest = lowest;
      return false;
    }
    this.#stack[this.#depth] = operation;
    this.#before[this.#depth] = this.#state;
    this.#depth += 1;
    this.#state = after;
    this.#lift(operation);
    return true;
  }

  /** Whether this state was not yet visited with the present set of operations done. Remembers it. */
  #isNew(state: number): boolean {
    const { reach, openReach, completed } = this.events;
    const lowest = this.#lowest;
    const { row } = this.#visited;
    row[0] = state;
    row[1] = lowest;
    // All operations below the lowest are done, and none beyond its reach. Only those between distinguish
    // two sets.
    let length = 2;
    const done = this.#done;
    const lastWord = (reach[lowest] as number) >>> 5;
    let word = lowest >>> 5;
    let bits = (done[word] as number) >>> (lowest & 31);
    for (;;) {
      if (bits !== 0) {
        row[length++] = word;
        row[length++] = bits;
      }
      if (word >= lastWord) break;
      word += 1;
      bits = done[word] as number;
    }
    const lastOpen = openReach[lowest] as number;
    if (lastOpen >= completed) {
      for (word = Math.max(word + 1, completed >>> 5); word <= lastOpen >>> 5; word += 1) {
        bits = done[word] as number;
        if (bits === 0) continue;
        row[length++] = word;
        row[length++] = bits;
      }
    }
    return this.#visited.add(length, this.#hash ^ Math.imul(state + 1, 0x9e37_79b1));
  }

  #takeBack(): number {
    this.#depth -= 1;
    const operation = this.#stack[this.#depth] as number;
    this.#state = this.#before[this.#depth] as number;
    this.#flip(operation);
    if (operation < this.#lowest) this.#lowest = operation;
    this.#unlift(operation);
    return operation;
  }

  #flip(operation: number): void {
    const word = operation >>> 5;
    this.#done[word] = (this.#done[word] as number) ^ (1 << (operation & 31));
    this.#hash ^= this.#zobrist[operation] as number;
  }

  #lift(operation: number): void {
    this.#leave(operation);
    if (operation < this.events.completed) this.#leave(operation + this.#count);
  }

  /** Undoes {@link #lift} in reverse order, so that each neighbour is back when it is needed. */
  #unlift(operation: number): void {
    if (operation < this.events.completed) this.#rejoin(operation + this.#count);
    this.#rejoin(operation);
  }

  #leave(node: number): void {
    const before = this.#prev[node] as number;
    const after = this.#next[node] as number;
    this.#next[before] = after;
    this.#prev[after] = before;
  }

  #rejoin(node: number): void {
    this.#next[this.#prev[node] as number] = node;
    this.#prev[this.#next[node] as number] = node;
  }

  #remember(): void {
    this.#furthest = {
      lowest: this.#lowest,
      order: this.#stack.slice(0, this.#depth),
      state: this.#state,
    };
  }

  #operations(numbers: Iterable<number>): Operation[] {
    return Array.from(numbers, (number) => this.events.operations[number] as Operation);
  }
}

interface Furthest {
  readonly lowest: number;
  readonly order: Int32Array;
  readonly state: number;
}

/** Returns a random number for each operation. The hash of a set is the exclusive or of its members' numbers (Zobrist). */
function randomIntegers(count: number): Int32Array {
  let state = 0x2545_f491;
  return new Int32Array(count).map(() => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return Math.imul(state, 0x9e37_79b1);
  });
}
