/** The indexes of a message's sender and receiver. */
export interface Way {
  readonly from: number;
  readonly to: number;
}

/** One possible result of an event at a node. */
export interface Outcome {
  readonly choices: readonly number[];
  readonly crashAfter: number | undefined;
  /** The node's state afterwards. */
  readonly part: number;
  /** The messages sent. */
  readonly sent: readonly number[];
  /** The request and the effects that belong to its history. */
  readonly history: readonly HistoryEntry[];
}

/** A request or an effect, and whether it begins an operation. */
export interface HistoryEntry {
  readonly entry: number;
  readonly begins: boolean;
}

/** The parts of a node's state that decide which events it can get. */
export interface NodeStatus {
  readonly isUp: boolean;
  /** The number of requests that it has got. */
  readonly asked: number;
  /** The events of the timers that may fire, sorted by name. */
  readonly timers: readonly number[];
}

/**
 * The behaviour of a cluster's nodes, in the integers of a row. The same question always has the same answer, so another thread
 * can work with a copy of the answers.
 */
export interface Behaviour {
  /** All possible results of the event in this state of a node, without deliveries that change nothing. */
  outcomes(part: number, event: number, tick: number): readonly Outcome[];
  status(part: number): NodeStatus;
  /** The state of a node after a crash. */
  crashed(part: number): number;
  wayOf(message: number): Way;
  /** The number of finished operations in a history. */
  ended(history: number): number;
  /** @param seen if the entry begins an operation: the number of finished operations of each other node. Else empty. */
  historyAfter(history: number, entry: number, seen: readonly number[]): number;
}
