import { tiedPredecessors } from '../process-order.ts';
import { type DependencyGraph, LINK, RT } from './graph.ts';
import type { Transaction } from './transaction.ts';

/**
 * Orders each transaction after those that had ended before it began. The ends form a chain, so that each
 * transaction needs only two edges. Returns whether the history tells when transactions began.
 */
export function addRealTime(
  transactions: readonly Transaction[],
  ownNext: ReadonlyMap<number, readonly number[]>,
  graph: DependencyGraph,
): boolean {
  const ended = transactions.flatMap(({ outcome, returnedAt }, transaction) =>
    outcome === 'ok' && returnedAt !== undefined ? [{ transaction, returnedAt }] : [],
  );
  ended.sort((one, other) => one.returnedAt - other.returnedAt);
  const begun = transactions.flatMap(({ invokedAt }, transaction) =>
    invokedAt === undefined ? [] : [{ transaction, invokedAt }],
  );
  begun.sort((one, other) => one.invokedAt - other.invokedAt);
  let next = 0;
  let latest = -1;
  for (const { transaction, invokedAt } of begun) {
    for (
      let end = ended[next];
      end !== undefined && end.returnedAt < invokedAt;
      end = ended[next]
    ) {
      const node = graph.newNode();
      graph.add(end.transaction, node, RT, -1);
      if (latest >= 0) graph.add(latest, node, LINK, -1);
      latest = node;
      next += 1;
    }
    if (latest >= 0) graph.add(latest, transaction, LINK, -1);
  }
  for (const [earlier, laters] of ownNext)
    for (const later of laters) graph.add(earlier, later, RT, -1);
  return begun.length > 0;
}

/**
 * For each committed transaction, those that its process began at the very time of its commit, up to the next one that
 * committed.
 */
export function ownSuccessors(
  transactions: readonly Transaction[],
): ReadonlyMap<number, readonly number[]> {
  const tied = tiedPredecessors(transactions);
  if (tied.size === 0) return new Map();
  const numbers = new Map(transactions.map((one, at) => [one, at]));
  const numberOf = (one: Transaction) => numbers.get(one) as number;
  const successors = new Map<number, number[]>();
  for (const [later, earlier] of tied) {
    const own = successors.get(numberOf(earlier)) ?? [];
    own.push(numberOf(later));
    successors.set(numberOf(earlier), own);
  }
  return successors;
}

/**
 * Returns a function that finds a transaction's successor in real time: of the candidates that began after its commit, the one
 * that committed first.
 */
export function nextInTime(
  transactions: readonly Transaction[],
  candidates: Iterable<number>,
): (transaction: number) => number | undefined {
  const beginOf = (one: number) => transactions[one]?.invokedAt ?? -Infinity;
  const endOf = (one: number) => {
    const { outcome, returnedAt = Infinity } = transactions[one] as Transaction;
    return outcome === 'ok' ? returnedAt : Infinity;
  };
  const committed = [...candidates].filter((one) => endOf(one) < Infinity);
  // A candidate that spans another one is never the answer. The rest is sorted by both times.
  const sorted: number[] = [];
  for (const one of committed.sort((a, b) => endOf(a) - endOf(b))) {
    const last = sorted.at(-1);
    if (last === undefined || beginOf(one) > beginOf(last)) sorted.push(one);
  }
  return (transaction) => {
    const end = endOf(transaction);
    let [low, high] = [0, sorted.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (beginOf(sorted[middle] as number) > end) high = middle;
      else low = middle + 1;
    }
    return sorted[low];
  };
}
