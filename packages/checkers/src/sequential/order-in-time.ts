import type { Operation } from '../history.ts';
import type { Linearizable } from '../linearizability/check.ts';
import type { Line } from './search.ts';

/**
 * Merges the orders of a linearizable history into one. Returns undefined if that breaks the order of a line, which can happen
 * where two operations of a process have equal times.
 */
export function orderInTime(
  { orders }: Linearizable,
  lines: readonly Line[],
): Operation[] | undefined {
  const moments = orders.flatMap(({ order }) => {
    let moment = -Infinity;
    return order.map((operation) => {
      moment = Math.max(moment, operation.invokedAt);
      return { operation, moment };
    });
  });
  const merged = moments
    .sort((one, other) => one.moment - other.moment)
    .map(({ operation }) => operation);
  const places = new Map(merged.map((operation, place) => [operation, place]));
  const placeOf = (operation: Operation) => places.get(operation) ?? Infinity;
  const isKept = ({ operations, after }: Line) =>
    operations.every((operation, at) => {
      const before =
        operations[at - 1] ?? (after && lines[after.line]?.operations[after.count - 1]);
      return before === undefined || placeOf(before) < placeOf(operation);
    });
  return lines.every(isKept) ? merged : undefined;
}
