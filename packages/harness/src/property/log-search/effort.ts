import { encodeFields } from '@netsplit/simulator/host';

/** Ends the search of code whose messages cause new ones for ever. */
const MOST_MESSAGES = 2000;

/** The characters of all states and messages that a search keeps. A jail limits the data that the copies of a node report, and a state may have two. */
const MOST_KEPT = 8_000_000;

/** The characters of the states in which handlers run. A jail reports the state after each handler; this much takes it about 20 seconds. */
const MOST_HANDLED = 200_000_000;

/** A handler costs as much as this many characters of its state. */
const HANDLER_SIZE = 500;

const USUAL_SENDS = 64;

/** The characters of plain data as JSON. */
export function sizeOf(value: unknown): number {
  return JSON.stringify(encodeFields({ value })).length;
}

/** Limits a search by the size of the nodes' states, which a number of states does not. It counts the same on each machine. */
export class Effort {
  readonly #scale: number;
  #messages = 0;
  #kept = 0;
  #handled = 0;

  /** @param scale multiplies all limits */
  constructor(scale: number) {
    this.#scale = scale;
  }

  get isUsedUp(): boolean {
    return (
      this.#messages > MOST_MESSAGES * this.#scale ||
      this.#kept > MOST_KEPT * this.#scale ||
      this.#handled > MOST_HANDLED * this.#scale
    );
  }

  countState(size: number): void {
    this.#kept += size;
  }

  countMessage(size: number): void {
    this.#messages += 1;
    this.#kept += size;
  }

  /** A step keeps a list of its messages, even if they are all the same. */
  countSends(sends: number): void {
    this.#kept += Math.max(0, sends - USUAL_SENDS);
  }

  countHandlers(handlers: number, stateSize: number): void {
    this.#handled += handlers * (HANDLER_SIZE + stateSize);
  }
}
