// Advice for a wrong owner on a small ring.

import { type Membership, placeOf } from '../../given.ts';
import { ownersByDefinition, pointsOf } from '../definition.ts';
import { adviceOnTie } from '../tied-points.ts';

/** Lists the right points, so that a student can tell a wrong ring from a wrong search. */
export function compareThePoints(membership: Membership, howMany = 'points'): string {
  const points = pointsOf(membership).map(({ name, place }) => `${name} at ${place}`);
  return (
    `Print your sorted points with console.log. They should be: ${points.join(', ')}. ` +
    `If yours differ, number the points of a member from 0 to below \`${howMany}\`, place them with placeOf, and sort their places as numbers: sort() alone compares texts. ` +
    'If they are the same, check the place of the key and your search: it must end at the first point whose place is not below the key’s.'
  );
}

/** A key at a place that several members share has a wrong owner after a wrong sort, but also after a wrong search. */
export function adviceOnSharedPlace(membership: Membership, key: string): string | undefined {
  const place = placeOf(key, membership.bits);
  const here = pointsOf(membership).filter((point) => point.place === place);
  if (new Set(here.map(({ member }) => member)).size < 2) return undefined;
  return (
    `Sort points of equal places by name: ${here.map(({ name }) => name).join(', ')}. Your search must find the first of them. ` +
    'A binary search that stops as soon as it meets the place of the key may find a later one: go on in the lower half.'
  );
}

/** Advice for a wrong owner that has a point at the right place, if the key is after the last point. */
export function adviceOnTieAfterWrap(
  membership: Membership,
  key: string,
  said: string | undefined,
): string | undefined {
  const place = placeOf(key, membership.bits);
  if (pointsOf(membership).some((point) => point.place >= place)) return undefined;
  const onTie = adviceOnTie(membership, key, ownersByDefinition(membership, [key])[0], said);
  return (
    onTie &&
    `${onTie} That also holds for a key after the last point: it goes to the very first point of the sorted list.`
  );
}
