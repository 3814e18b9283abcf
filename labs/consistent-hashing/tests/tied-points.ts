// Points of several members at one place, for the schemes that walk along the ring.

import { type Membership, placeOf } from '../given.ts';
import { clockwise, pointsOf } from './definition.ts';

/** With one bit, both members have points at both places. A dictionary puts their names in another order than `<` does. */
export const TIED: readonly Membership[] = [
  ['a', 'B'],
  ['n9', 'n10'],
].map((names) => ({ bits: 1, points: 8, members: names.map((name) => ({ name })) }));

/** Advice if the walk from the key meets the right member and the wrong one at the same place. */
export function adviceOnTie(
  membership: Membership,
  key: string,
  right: string | undefined,
  wrong: string | undefined,
): string | undefined {
  const { bits } = membership;
  const from = placeOf(key, bits);
  const met = pointsOf(membership).toSorted(
    (a, b) => clockwise(from, a.place, bits) - clockwise(from, b.place, bits),
  );
  const [one, other] = [right, wrong].map((name) => met.find(({ member }) => member === name));
  if (one === undefined || one.place !== other?.place) return undefined;
  return `${one.name} and ${other.name} are both at place ${one.place}, and ${right} comes first there. Order such points as in A3: by the names of their members, compared as plain texts. The order of the list must not decide, nor localeCompare.`;
}
