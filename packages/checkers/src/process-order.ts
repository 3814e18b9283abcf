// Equal times mean that operations overlap, except within one process, which knows its own order.

/** An operation or a transaction. */
interface Timed {
  readonly process: number | string;
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly invokedAt?: number;
  readonly returnedAt?: number;
}

/**
 * For each operation, the last one of its process and its partition, if that one returned at the very time of the invocation.
 * A process with overlapping operations stands for several clients, and has no order.
 */
export function tiedPredecessors<Item extends Timed>(
  history: readonly Item[],
  partitionOf: (item: Item) => unknown = () => undefined,
): Map<Item, Item> {
  const lines = new Map<Timed['process'], Item[]>();
  for (const item of history) {
    const line = lines.get(item.process);
    if (line === undefined) lines.set(item.process, [item]);
    else line.push(item);
  }
  const predecessors = new Map<Item, Item>();
  for (const listed of lines.values()) {
    const isInOrder = !hasNeighbours(listed, (one, next) => beginOf(one) > beginOf(next));
    const line = isInOrder ? listed : listed.toSorted((one, next) => beginOf(one) - beginOf(next));
    if (!hasNeighbours(line, (one, next) => endOf(one) === beginOf(next))) continue;
    if (hasNeighbours(line, (one, next) => endOf(one) > beginOf(next))) continue;
    const latest = new Map<unknown, Item>();
    for (const item of line) {
      const partition = partitionOf(item);
      const before = latest.get(partition);
      // Only the list can order two operations that are invoked at the same time.
      const isKnown = before !== undefined && (isInOrder || beginOf(before) < beginOf(item));
      if (isKnown && endOf(before) === beginOf(item)) predecessors.set(item, before);
      if (item.outcome === 'ok') latest.set(partition, item);
    }
  }
  return predecessors;
}

function hasNeighbours(line: readonly Timed[], test: (one: Timed, next: Timed) => boolean) {
  return line.some((next, at) => at > 0 && test(line[at - 1] as Timed, next));
}

function beginOf({ invokedAt }: Timed): number {
  return invokedAt ?? NaN;
}

/** NaN for an operation without an answer: its process may go on at any time. */
function endOf({ outcome, returnedAt }: Timed): number {
  return outcome === 'info' ? NaN : (returnedAt ?? NaN);
}
