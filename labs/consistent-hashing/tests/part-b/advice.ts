import type { Membership } from '../../given.ts';
import { preferencesByDefinition } from '../definition.ts';
import { adviceOnTie } from '../tied-points.ts';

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

/** Advice for a wrong preference list that a ring without weights, or with another order of equal places, would give. */
export function adviceOnOrder(
  membership: Membership,
  key: string,
  list: readonly string[],
  expected: readonly string[],
): string | undefined {
  const members = membership.members.map((member) => ({ ...member, weight: 1 }));
  const unweighted = preferencesByDefinition({ ...membership, members }, expected.length, key);
  const onWeights =
    String(unweighted) === String(list)
      ? 'Your list would be right if all weights were 1. Walk on the same ring as ringOwners does: a member of weight 3 has three times as many points.'
      : undefined;
  const wrongAt = expected.findIndex((name, index) => name !== list[index]);
  const onTie = adviceOnTie(membership, key, expected[wrongAt], list[wrongAt]);
  return [onWeights, onTie].filter((advice) => advice !== undefined).join(' ') || undefined;
}
