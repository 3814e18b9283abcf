// The points that a weight gives. Loads alone do not show whether they have the right numbers.

import type { Membership } from '../../given.ts';
import { failForKey } from '../causes/wrong-key.ts';
import { ownersByDefinition } from '../definition.ts';
import { compareThePoints } from '../part-a/advice.ts';
import { type Called, placed } from '../placement.ts';

const WEIGHTED: Membership = {
  bits: 16,
  points: 2,
  members: [{ name: 'a' }, { name: 'b', weight: 2 }, { name: 'c', weight: 3 }],
};
const KEYS = Array.from({ length: 100 }, (_, index) => `k${index + 1}`);

export function expectWeightedPoints(functions: Called): void {
  const expected = ownersByDefinition(WEIGHTED, KEYS);
  const owners = placed(functions, 'ringOwners', WEIGHTED, KEYS);
  for (const [index, key] of KEYS.entries()) {
    if (owners.get(key) === expected[index]) continue;
    failForKey(functions, {
      key,
      expected: expected[index],
      sentence: `a has no weight, b has the weight 2, and c has the weight 3. ${key} belongs to ${expected[index]}, and ringOwners says ${owners.get(key)}`,
      advice: `A member without a weight has the weight 1. ${compareThePoints(WEIGHTED, 'points * weight')}`,
      ask: (alone) => functions.call('ringOwners', WEIGHTED, alone),
    });
  }
}
