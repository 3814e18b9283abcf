/** Advice for a wrong preference list that is empty, repeats a member, or ends early. */
export function adviceOnList(
  list: readonly string[],
  expected: readonly string[],
): string | undefined {
  if (list.length === 0)
    return 'The list begins with the owner of the key, also if the key is after the last point. Check that your ring has points: a member without a weight has the weight 1, and points * undefined is NaN.';
  const twice = list.find((name, index) => list.indexOf(name) < index);
  if (twice !== undefined)
    return `Your list names ${twice} more than once. A walk meets a member at each of its points. Only the first time counts, also for a member that you pass over.`;
  if (list.length < expected.length && list.every((name, index) => name === expected[index]))
    return 'Your list begins right, and ends too early. The walk may need every point of the ring: after the last point, go on with the first. If the list is still short then, add the members that you passed over because of their zones.';
  return undefined;
}
