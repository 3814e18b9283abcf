import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import type { Membership } from '../../given.ts';
import { expectAnyKeys } from '../any-keys.ts';
import { expectAllBitsCount } from '../close-places.ts';
import { ownersByDefinition } from '../definition.ts';
import { expectOneEach } from '../placement.ts';
import { adviceOnTie, TIED } from '../tied-points.ts';

const KEYS = Array.from({ length: 40 }, (_, index) => `k${index + 1}`);
const WEIGHTED: Membership = {
  bits: 53,
  points: 2,
  members: [{ name: 'a' }, { name: 'b', weight: 3 }, { name: 'c', weight: 5 }],
};
/** With three members, the bound is then above the number of keys. */
const PERCENT = 400;

export const aLooseBoundChangesNothing = labTest<ConsistentHashing>({
  id: 'D5',
  title: 'while no member is full, each key has its owner on the ring, with weights too',
  reading: { work: 'mirrokni-2018', section: 'the description of the algorithm' },
  guide:
    'Walk on the same ring as ringOwners does: a member of weight 3 has three times as many points.',
  run: async (subject) => {
    const functions = subject.functions();
    const owners = functions.call('boundedOwners', WEIGHTED, PERCENT, KEYS);
    expectOneEach(functions, 'boundedOwners', owners, KEYS);
    for (const [index, owner] of ownersByDefinition(WEIGHTED, KEYS).entries()) {
      functions.expect(
        owners[index] === owner,
        `a, b and c have the weights 1, 3 and 5, and at ${PERCENT} % no member is ever full. On the ring ${owner} owns ${KEYS[index]}, and boundedOwners says ${owners[index]}`,
      );
    }
    for (const tied of TIED) {
      const [owner] = ownersByDefinition(tied, ['k1']);
      const said = functions.call('boundedOwners', tied, PERCENT, ['k1']);
      functions.expect(
        said[0] === owner,
        `with 1 bit, the points of both members share their places, and no member is full. On the ring ${owner} owns k1, and boundedOwners says ${said[0]}`,
        said,
        adviceOnTie(tied, 'k1', owner, said[0]),
      );
    }
    expectAllBitsCount(functions, (ring, asked) =>
      functions.call('boundedOwners', ring, PERCENT, asked),
    );
    expectAnyKeys(
      functions,
      'boundedOwners',
      (keys) => functions.call('boundedOwners', WEIGHTED, PERCENT, keys),
      (key) => ownersByDefinition(WEIGHTED, [key])[0],
    );
  },
});
