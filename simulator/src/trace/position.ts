/** The index of the last event with a number up to `n`, in events ordered by number. -1 before the first. */
export function positionIn(events: readonly { readonly n: number }[], n: number): number {
  if (n < 1) return -1;
  if (events[n - 1]?.n === n) return n - 1;
  let low = 0;
  let high = events.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((events[middle]?.n ?? Infinity) <= n) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
