// Names a common slip if it gives exactly the owners that the code has returned. Only the advice depends on this.

import { type Membership, placeOf, pointName } from '../../given.ts';
import { type Point, pointsOf } from '../definition.ts';

interface Slip {
  readonly advice: string;
  readonly points?: (membership: Membership) => readonly Point[];
  readonly placeOfKey?: (key: string, bits: number) => number;
}

const SLIPS: readonly Slip[] = [
  {
    advice:
      'a search that passes a point at the very place of the key. That point owns the key: check < against <=.',
    placeOfKey: (key, bits) => placeOf(key, bits) + 1,
  },
  {
    advice:
      'keys that stand at the last bits of their hash. Take no remainder: a key is at placeOf(key, membership.bits).',
    placeOfKey: (key, bits) => placeOf(key, 53) % 2 ** bits,
  },
  {
    advice:
      'a ring on which each member has one point too many. End the loop below `points`: with <, not with <=.',
    points: withOneMorePoint,
  },
  {
    advice:
      'a ring whose points are numbered from 1. The first point of a member has the number 0.',
    points: (membership) =>
      withOneMorePoint(membership).filter(({ name, member }) => name !== pointName(member, 0)),
  },
  {
    advice:
      'points that are sorted as texts, where 10 comes before 9. Compare the places as numbers: a.place - b.place.',
    points: (membership) =>
      pointsOf(membership).toSorted((a, b) => (String(a.place) < String(b.place) ? -1 : 1)),
  },
];

/** @param owners the owner that the code has returned for each key. At least one is wrong. */
export function adviceOnSlip(
  membership: Membership,
  owners: ReadonlyMap<string, string>,
): string | undefined {
  const slip = SLIPS.find(({ points = pointsOf, placeOfKey = placeOf }) => {
    const ring = points(membership);
    // The two searches differ on points that are not in their order.
    return [linearSearch, binarySearch].some((search) =>
      owners.entries().every(([key, owner]) => {
        const point = search(ring, placeOfKey(key, membership.bits)) ?? ring[0];
        return point?.member === owner;
      }),
    );
  });
  return slip && `Your owners fit ${slip.advice}`;
}

function withOneMorePoint(membership: Membership): readonly Point[] {
  return pointsOf({ ...membership, points: membership.points + 1 });
}

function linearSearch(ring: readonly Point[], from: number): Point | undefined {
  return ring.find(({ place }) => place >= from);
}

function binarySearch(ring: readonly Point[], from: number): Point | undefined {
  let [low, high] = [0, ring.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((ring[middle]?.place ?? 0) < from) low = middle + 1;
    else high = middle;
  }
  return ring[low];
}
