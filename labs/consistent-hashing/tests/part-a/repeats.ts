import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { type Membership, placeOf } from '../../given.ts';
import { expectAnyKeys } from '../any-keys.ts';
import { ownersByDefinition } from '../definition.ts';
import { expectOneEach } from '../placement.ts';

const KEYS = ['k3', 'k1', 'k3', 'k3', 'k2', 'k5', 'k4', 'k1'];
/** The hash reads the bytes of a text in blocks of 16. A program in another language has a hash of its own. */
const OTHER_TEXTS = {
  'has letters beyond ASCII': Array.from({ length: 12 }, (_, at) => `clé ${at} ✓`),
  'is longer than 16 bytes': Array.from(
    { length: 12 },
    (_, at) => `${'a long key '.repeat(at + 2)}${at}`,
  ),
};
const THREE: Membership = {
  bits: 53,
  points: 16,
  members: [{ name: 'a' }, { name: 'b' }, { name: 'c' }],
};

export const repeatedKeysAreAnswered = labTest<ConsistentHashing>({
  id: 'A8',
  title: 'a key that is asked for several times gets its owner each time',
  reading: { work: 'karger-1997', section: 'Consistent Hashing' },
  guide:
    'First make A1 to A3 pass. Return one owner for each entry of `keys`, at the same index. A Set or a Map of the keys has a repeated key only once, an empty key is false in a condition, and a plain object has a function under the key "constructor".',
  run: async (subject) => {
    const functions = subject.functions();
    const owners = functions.call('ringOwners', THREE, KEYS);
    expectOneEach(functions, 'ringOwners', owners, KEYS);
    const expected = ownersByDefinition(THREE, KEYS);
    functions.expect(
      expected.every((owner, index) => owners[index] === owner),
      `the keys ${KEYS.join(', ')} belong to ${expected.join(', ')}, and ringOwners says ${owners.join(', ')}`,
    );
    expectAnyKeys(
      functions,
      'ringOwners',
      (keys) => functions.call('ringOwners', THREE, keys),
      (key) => ownersByDefinition(THREE, [key])[0],
    );
    for (const [how, keys] of Object.entries(OTHER_TEXTS)) {
      const found = functions.call('ringOwners', THREE, keys);
      const right = ownersByDefinition(THREE, keys);
      const at = right.findIndex((owner, index) => found[index] !== owner);
      const key = keys[at] ?? '';
      functions.expect(
        at === -1,
        `the key "${key}", which ${how}, belongs to ${right[at]}, and ringOwners says ${found[at]}`,
        found,
        `Give the whole key to placeOf, which hashes its bytes in UTF-8. The place of this key is ${placeOf(key, THREE.bits)}.`,
      );
    }
  },
});
