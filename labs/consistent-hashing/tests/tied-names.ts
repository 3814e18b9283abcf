// Ties between names that people would put in another order than a comparison of texts does.

import type { Membership } from '../given.ts';
import { failForKey } from './causes/wrong-key.ts';
import { ownersByDefinition, rendezvousByDefinition } from './definition.ts';
import { type Called, placed } from './placement.ts';

/** In each pair, the first name is the smaller text. */
const PAIRS = [
  ['n10', 'n9'],
  ['B', 'a'],
  // The names of their points have the other order, because a space comes before `#`.
  ['db', 'db 1'],
] as const;
const KEYS = Array.from({ length: 20 }, (_, index) => `k${index + 1}`);

/** Fails the test unless the scheme compares tied names as plain texts. */
export function expectNamesAreTexts(
  functions: Called,
  scheme: 'ringOwners' | 'rendezvousOwners',
): void {
  for (const [smaller, greater] of PAIRS) {
    // With one bit, both members have points at both places, and equal scores for half of the keys.
    const members = [{ name: greater }, { name: smaller }];
    const membership: Membership = { bits: 1, points: 8, members };
    for (const [key, owner] of placed(functions, scheme, membership, KEYS)) {
      const expected =
        scheme === 'ringOwners'
          ? ownersByDefinition(membership, [key])[0]
          : rendezvousByDefinition(membership, key);
      if (owner === expected) continue;
      failForKey(functions, {
        key,
        expected,
        sentence: `with 1 bit, ${smaller} and ${greater} often tie. ${key} belongs to ${expected}, and ${scheme} says ${owner}`,
        advice: `Pass membership.bits to placeOf. In a tie, compare the whole names of the members, not those of their points: '${smaller}' < '${greater}' is true. Use < and not localeCompare. Do not change their case, or read numbers out of them.`,
        ask: (alone) => functions.call(scheme, membership, alone),
      });
    }
  }
}
