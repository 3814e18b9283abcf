import { defineContract } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator/node';

/**
 * The contract between this lab's code and its tests: the requests to a client, its responses,
 * and the outputs of the server.
 *
 * The messages between client and server are not here. They are yours to design: the tests see that
 * messages pass, how many and when. No verdict depends on their content.
 */
export const contract = defineContract({
  lab: 'first-contact',
  roles: { client: 'Client', server: 'Server' },
});

/** A request to a client: it arrives in the client's `onRequest`, with an id. */
export type Request = Echo | Print | Add | Read;

/** A client's answer, with `respond(id, …)`, once it has heard from the server. */
export type Response = Echoed | Printed | Count;

/** Part A. Respond with the same text. An echo changes nothing, so it does no harm if the server answers it twice. */
export interface Echo {
  readonly kind: 'echo';
  readonly text: string;
}

/** The answer to {@link Echo}: the same text. */
export interface Echoed {
  readonly kind: 'echoed';
  readonly text: string;
}

/** Part B. Print a line on a page of its own. Paper cannot be erased: a line that is printed twice takes two pages. */
export interface Print {
  readonly kind: 'print';
  readonly line: string;
}

/** The answer to {@link Print}. */
export interface Printed {
  readonly kind: 'printed';
  /** The page that the line was printed on: 1 for the first line of any client, then 2, 3 and so on. */
  readonly page: number;
}

/** Part C. Add to a named counter. Every counter begins at 0. */
export interface Add {
  readonly kind: 'add';
  readonly counter: string;
  /** A positive whole number. */
  readonly amount: number;
}

/** Part C. Read a named counter. */
export interface Read {
  readonly kind: 'read';
  readonly counter: string;
}

/** The answer to {@link Add} and {@link Read}. */
export interface Count {
  readonly kind: 'count';
  readonly counter: string;
  /** The counter's value. For an addition, the value right after it. */
  readonly value: number;
}

/** The outputs of the server, with `output(kind, data)`: the tests see them. */
export interface Outputs {
  /** Part B. The server printed a line. */
  readonly printed: { readonly client: NodeId; readonly line: string; readonly page: number };
  /**
   * Part B. The number of answers that the server keeps, for all clients together. Output it whenever it
   * changes: the tests read from it whether the server forgets answers that it no longer needs.
   */
  readonly remembers: { readonly answers: number };
  /** Part C. The server added `amount` to a counter, whose value is now `value`. */
  readonly added: {
    readonly client: NodeId;
    readonly counter: string;
    readonly amount: number;
    readonly value: number;
  };
}

/** All types of the lab, for its tests. */
export interface FirstContact {
  message: unknown;
  request: Request;
  response: Response;
  outputs: Outputs;
}
