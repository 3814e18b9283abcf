import type { Operation } from '../history.ts';
import type { Model } from '../model.ts';
import type { Steps } from '../steps.ts';

/**
 * The operations of one partition, numbered for the search, and their invocations and returns in the order of time.
 *
 * Operations that returned have the first numbers, in the order of their returns. Those that never returned follow, in the
 * order of their invocations. The search can then store a set of done operations in little space: the number of the first
 * operation that is missing, and the few done ones after it, which all overlap with it.
 */
export interface Events {
  readonly operations: readonly Operation[];
  /** How many operations returned. */
  readonly completed: number;
  /** In the order of time: `i` is the invocation of operation i, `operations.length + i` its return. */
  readonly order: Int32Array;
  /** For each operation: its kind, as {@link Steps} numbers them. */
  readonly kinds: Int32Array;
  /** For each operation: 1 if it leaves every state as it was. */
  readonly readOnly: Uint8Array;
  /**
   * For each operation that returned: the largest number of an operation invoked before its return. `reach`
   * counts operations that returned, `openReach` those that never did.
   */
  readonly reach: Int32Array;
  readonly openReach: Int32Array;
  /**
   * For each operation that never returned: an earlier one of the same kind that can always take its place, or -1. The
   * search tries the two in this order only.
   */
  readonly twin: Int32Array;
  /** For each operation: the one of its process that returned at the time of its invocation, or -1. */
  readonly predecessor: Int32Array;
}

export function eventsOf(
  history: readonly Operation[],
  model: Model,
  steps: Steps,
  tied: ReadonlyMap<Operation, Operation>,
): Events {
  const returned = history
    .filter(({ outcome }) => outcome === 'ok')
    .sort((one, other) => returnOf(one) - returnOf(other) || one.invokedAt - other.invokedAt);
  const open = history
    .filter(({ outcome }) => outcome === 'info')
    // A read that never returned fits into every order.
    .filter(({ input }) => model.isReadOnly?.(input, undefined) !== true)
    .sort((one, other) => one.invokedAt - other.invokedAt);
  const operations = [...returned, ...open];
  const completed = returned.length;
  const kinds = new Int32Array(operations.length);
  const readOnly = new Uint8Array(operations.length);
  operations.forEach(({ input, output, outcome }, index) => {
    const known = outcome === 'ok' ? (output ?? null) : undefined;
    kinds[index] = steps.kindOf(input, known);
    readOnly[index] = model.isReadOnly?.(input, known) === true ? 1 : 0;
  });
  const order = inOrder(operations, completed);
  const predecessor = predecessorsOf(operations, tied);
  return {
    operations,
    completed,
    order,
    kinds,
    readOnly,
    ...reaches(order, completed, operations.length),
    twin: twins(operations, kinds, completed, predecessor),
    predecessor,
  };
}

function returnOf({ returnedAt }: Operation): number {
  return returnedAt ?? Infinity;
}

/** Sorts invocations and returns. At the same time invocations come first, so that the operations overlap. */
function inOrder(operations: readonly Operation[], completed: number): Int32Array {
  const invocations = operations
    .map((_, index) => index)
    .sort((one, other) => invokedAt(operations, one) - invokedAt(operations, other));
  const order = new Int32Array(operations.length + completed);
  let at = 0;
  let next = 0;
  for (let returning = 0; returning < completed; returning += 1) {
    const returnedAt = returnOf(operations[returning] as Operation);
    while (next < invocations.length) {
      const invoked = invocations[next] as number;
      if (invokedAt(operations, invoked) > returnedAt) break;
      order[at++] = invoked;
      next += 1;
    }
    order[at++] = operations.length + returning;
  }
  // Operations invoked after the last return are left out: nothing has to follow them.
  return order.subarray(0, at);
}

function invokedAt(operations: readonly Operation[], index: number): number {
  return (operations[index] as Operation).invokedAt;
}

function reaches(order: Int32Array, completed: number, count: number) {
  const reach = new Int32Array(completed);
  const openReach = new Int32Array(completed);
  let furthest = -1;
  let furthestOpen = completed - 1;
  for (const event of order) {
    if (event >= count) {
      reach[event - count] = furthest;
      openReach[event - count] = furthestOpen;
    } else if (event < completed) furthest = Math.max(furthest, event);
    else furthestOpen = Math.max(furthestOpen, event);
  }
  return { reach, openReach };
}

function predecessorsOf(
  operations: readonly Operation[],
  tied: ReadonlyMap<Operation, Operation>,
): Int32Array {
  if (tied.size === 0) return new Int32Array(operations.length).fill(-1);
  const numbers = new Map<Operation | undefined, number>(operations.map((one, at) => [one, at]));
  return Int32Array.from(operations, (one) => numbers.get(tied.get(one)) ?? -1);
}

function twins(
  operations: readonly Operation[],
  kinds: Int32Array,
  completed: number,
  predecessor: Int32Array,
): Int32Array {
  const last = new Map<number, number>();
  const twin = new Int32Array(kinds.length).fill(-1);
  for (let index = completed; index < kinds.length; index += 1) {
    const kind = kinds[index] as number;
    const before = last.get(kind) ?? -1;
    // An operation of the same instant may have to wait for its predecessor when this one need not.
    const mayWait =
      before >= 0 &&
      predecessor[before] !== -1 &&
      invokedAt(operations, before) === invokedAt(operations, index);
    twin[index] = mayWait ? (twin[before] as number) : before;
    last.set(kind, index);
  }
  return twin;
}
