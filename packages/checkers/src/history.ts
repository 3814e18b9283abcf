/**
 * A process's operation on a shared object, and its outcome. A history is a list of operations in the order of
 * invocation.
 *
 * `invokedAt` and `returnedAt` are positions in real time, in any unit that is the same for the whole history. An operation
 * that returned before another was invoked precedes it. Operations with equal times overlap, unless they are of one process.
 *
 * @see Herlihy and Wing 1990, section 2, for histories, pending operations and the order of real time.
 */
export interface Operation<Input = unknown, Output = unknown> {
  /** Unique in its history. */
  readonly id: number | string;
  /** The process that invoked it. It may invoke the next operation once this one has returned, or its outcome is `info`. */
  readonly process: number | string;
  readonly input: Input;
  readonly invokedAt: number;
  /**
   * `ok`: it took effect, and returned `output`. `fail`: it certainly took no effect. `info`: unknown; it may take effect at
   * any time after its invocation, or never.
   */
  readonly outcome: 'ok' | 'fail' | 'info';
  /** The result, if the outcome is `ok`. */
  readonly output?: Output;
  /** Absent for `info`. */
  readonly returnedAt?: number;
}

/**
 * The operations of one run, in the order of their invocations. {@link validateHistory} checks a history from an unknown
 * source.
 *
 * @see Herlihy and Wing 1990, section 2: histories.
 */
export type History<Input = unknown, Output = unknown> = readonly Operation<Input, Output>[];

/** An operation that breaks the rules of {@link Operation}. */
export class HistoryError extends Error {
  override readonly name = 'HistoryError';
  readonly operation: Operation;

  constructor(operation: Operation, what: string) {
    super(`Operation ${operation.id} of process ${operation.process} ${what}.`);
    this.operation = operation;
  }
}

/**
 * Checks a history against the rules of {@link Operation}.
 *
 * @throws {HistoryError} for the first operation that breaks them
 */
export function validateHistory(history: History): void {
  const ids = new Set<number | string>();
  for (const operation of history) {
    const { id, outcome, invokedAt, returnedAt } = operation;
    if (ids.has(id)) throw new HistoryError(operation, 'has the id of another one');
    ids.add(id);
    if (invokedAt === undefined || invokedAt === null || Number.isNaN(invokedAt))
      throw new HistoryError(operation, 'is invoked at no time');
    expectComparable(operation, invokedAt, history[0]?.invokedAt);
    if (outcome === 'info') continue;
    if (outcome !== 'ok' && outcome !== 'fail') {
      throw new HistoryError(
        operation,
        `has the outcome ${JSON.stringify(outcome)}: give ok, fail or info`,
      );
    }
    if (returnedAt === undefined || returnedAt === null) {
      throw new HistoryError(
        operation,
        `ended with "${outcome}" and does not say when it returned`,
      );
    }
    expectComparable(operation, returnedAt, history[0]?.invokedAt);
    if (!(returnedAt >= invokedAt)) {
      throw new HistoryError(operation, 'returned before it was invoked');
    }
  }
}

/** Texts are compared letter by letter, which is the order of time only for equally many digits. */
function expectComparable(operation: Operation, time: unknown, first: unknown): void {
  if (typeof time !== 'string') return;
  if (/^\d+$/.test(time) && time.length === String(first).length) return;
  throw new HistoryError(operation, `has the text "${time}" as a time: give a number`);
}

/**
 * Returns the operations of each process in order.
 *
 * @throws {HistoryError} for an invalid history, or a process with two operations under way at once
 */
export function byProcess(history: History): Operation[][] {
  validateHistory(history);
  const lines = new Map<string | number, Operation[]>();
  const inTime = [...history].sort((one, other) => one.invokedAt - other.invokedAt);
  for (const operation of inTime) {
    const line = lines.get(operation.process) ?? [];
    lines.set(operation.process, line);
    const before = line.at(-1);
    if (before?.returnedAt === undefined || before.returnedAt <= operation.invokedAt) {
      line.push(operation);
    } else if (before.invokedAt === (operation.returnedAt ?? operation.invokedAt)) {
      // It took no time, and came first. A list that is sorted by start may have the two in either order.
      line.splice(-1, 0, operation);
    } else {
      throw new HistoryError(
        operation,
        `is invoked while its operation ${before.id} is under way. This check needs the order of each process, so give each client its own name`,
      );
    }
  }
  return [...lines.values()];
}
