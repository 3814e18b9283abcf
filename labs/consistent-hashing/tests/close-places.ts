// A key and a point whose places differ only after the first 32 bits. Random keys are hardly ever so close to a point.

import { type Membership, placeOf, pointName } from '../given.ts';
import type { Called } from './placement.ts';

const BITS = 53;
const SHARED_BITS = 32;
/** With the hash of the course, the search ends at this key. */
const FIRST_KEY = 941_869;

interface ClosePlaces {
  readonly key: string;
  /** The member whose point is just before the key. */
  readonly passed: string;
  /** A member whose point is far after the key. */
  readonly owner: string;
}

let found: ClosePlaces | undefined;

export function closePlaces(): ClosePlaces {
  found ??= search();
  return found;
}

function pointOf(member: string, bits = BITS): number {
  return placeOf(pointName(member, 0), bits);
}

/** The names are searched for, because a variant of the lab has another hash. */
function search(): ClosePlaces {
  const names = Array.from({ length: 2 ** (SHARED_BITS / 2) }, (_, index) => `n${index + 1}`);
  const nameAt = new Map(names.map((name) => [pointOf(name, SHARED_BITS), name]));
  for (let n = FIRST_KEY; ; n++) {
    const key = `k${n}`;
    const passed = nameAt.get(placeOf(key, SHARED_BITS));
    if (passed === undefined || pointOf(passed) >= placeOf(key, BITS)) continue;
    // As a 32-bit float, the point has to be rounded up past the key.
    if (Math.fround(pointOf(passed)) < placeOf(key, BITS)) continue;
    const owner = names.find((name) => pointOf(name) > placeOf(key, BITS));
    if (owner !== undefined) return { key, passed, owner };
  }
}

/** Fails the test unless a key just after a point goes on to the next point. `ask` calls the function under test. */
export function expectAllBitsCount(
  functions: Called,
  ask: (membership: Membership, keys: readonly string[]) => readonly unknown[],
): void {
  const { key, passed, owner } = closePlaces();
  const members = [{ name: passed }, { name: owner }];
  const answer = ask({ bits: BITS, points: 1, members }, [key]);
  functions.expect(
    String(answer) === owner,
    `on a ring of ${BITS} bits ${key} is at ${placeOf(key, BITS)}, just after the point of ${passed} at ${pointOf(passed)}. ` +
      `So it belongs to ${owner}, whose point is at ${pointOf(owner)}, and your function returns ${JSON.stringify(answer)}`,
    answer,
    `The places of ${key} and ${passed} have the same first ${SHARED_BITS} bits. Pass membership.bits to placeOf, and keep each place as a plain number: |, >>> and a Uint32Array keep only 32 bits, and a Float32Array only 24.`,
  );
}
