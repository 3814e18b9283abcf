import type { Membership } from '../../given.ts';
import { preferencesByDefinition, walkFrom } from '../definition.ts';
import { adviceOnHiddenPoint } from '../hidden-points.ts';
import { adviceOnTie } from '../tied-points.ts';

/** Advice for a wrong preference list that is empty, repeats a member, or has the wrong length. */
export function adviceOnList(
  membership: Membership,
  key: string,
  list: readonly string[],
  expected: readonly string[],
): string | undefined {
  if (list.length === 0)
    return 'The list begins with the owner of the key, also if the key is after the last point, or if the ring has only one point. Check that your walk takes a step for every point, and that your ring has points: a member without a weight has the weight 1, and points * undefined is NaN. If it has, check where you cut the list: slice(0, count).';
  const twice = list.find((name, index) => list.indexOf(name) < index);
  if (twice !== undefined)
    return `Your list names ${twice} more than once. A walk meets a member at each of its points. Only the first time counts, also for a member that you pass over.`;
  if (list.length < expected.length && list.every((name, index) => name === expected[index])) {
    return [
      'Your list begins right, and ends too early.',
      adviceOnHiddenPoint(membership, key, expected[list.length]),
      'The walk may need every point of the ring: after the last point, go on with the first. If the list is still short then, add the members that you passed over because of their zones.',
    ]
      .filter((advice) => advice !== undefined)
      .join(' ');
  }
  if (list.length > expected.length && expected.every((name, index) => name === list[index]))
    return 'Your list begins right, and is too long. It has at most `count` members, with those that you passed over: cut it with slice(0, count).';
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

/** Advice for a wrong preference list that has the right members in another order, or the first members of the walk. */
export function adviceOnWalk(
  membership: Membership,
  key: string,
  list: readonly string[],
  expected: readonly string[],
): string | undefined {
  const walk = walkFrom(membership, key);
  const isInWalkOrder = String(list) === String(walk.filter((name) => list.includes(name)));
  if (String(list.toSorted()) === String(expected.toSorted())) {
    return isInWalkOrder
      ? 'Your list has the right members, in the order of the walk. Those that you passed over come last, after the first member of each zone.'
      : 'Your list has the right members in another order. Walk clockwise from the key, append each member when you meet it, and do not sort the list.';
  }
  if (list[0] !== walk[0])
    return `Your list does not begin with the owner of the key, ${walk[0]}. Begin the walk at the point that ringOwners finds: on the same ring, the first point that is not before placeOf(key, membership.bits).`;
  if (String(list) !== String(walk.slice(0, expected.length))) return undefined;
  return 'Your list has the first members of the walk, and two of them share a zone. Keep a set of the zones in the list, and pass over each member of such a zone. If your code does that, check where the walk ends: a member that you passed over does not count yet.';
}
