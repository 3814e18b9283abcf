import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import type { Member, Membership } from '../../given.ts';
import { boundedByDefinition, boundOf } from '../definition.ts';
import { expectOneEach } from '../placement.ts';

interface Case {
  readonly members: readonly Member[];
  readonly percent: number;
  readonly keys: readonly string[];
  readonly story: string;
  readonly advice: string;
}

const EQUAL = [{ name: 'a' }, { name: 'b' }];

/** The loose bound is first: a bound that is too small fails there, and would walk for ever in the next case. */
const CASES: readonly Case[] = [
  {
    members: EQUAL,
    percent: 200,
    keys: ['k1', 'k1'],
    story: 'a and b share the keys k1, k1',
    advice: 'Compute the bound from keys.length: a repeated key counts each time',
  },
  {
    members: EQUAL,
    percent: 100,
    keys: ['k1', 'k1', 'k1', 'k1'],
    story: 'a and b share the keys k1, k1, k1, k1',
    advice: 'Place and count a repeated key each time: its earlier owner may be full by then',
  },
  {
    members: [{ name: 'a' }, { name: 'b', weight: 3 }],
    percent: 100,
    keys: ['k1', 'k2', 'k3', 'k4', 'k5', 'k6', 'k7', 'k8'],
    story: 'a has the weight 1, b has the weight 3, and they share the keys k1 to k8',
    advice: 'A weight gives a member more points, and does not change its bound',
  },
  {
    members: [{ name: 'a' }, { name: 'b', weight: 500 }],
    percent: 100,
    keys: ['k1', 'k2', 'k3', 'k4', 'k5', 'k6', 'k7', 'k8'],
    story: 'a has the weight 1, b has the weight 500, and they share the keys k1 to k8',
    advice: 'The next member with room may be hundreds of points away: set no limit on the walk',
  },
  {
    members: ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => ({ name, zone: name < 'f' ? 'x' : 'y' })),
    percent: 100,
    keys: ['k1', 'k2', 'k3', 'k4', 'k5', 'k6'].flatMap((key) => [key, key, key]),
    story:
      'a to e are in the zone x, f is in the zone y, and they share the keys k1 to k6, each three times',
    advice:
      'Walk clockwise, and not along the preference list: zones do not change where a key goes',
  },
];

const GUIDE =
  'First make D1, D2 and D5 pass. All members have one bound, which depends only on percent, keys.length and members.length. Each entry of `keys` adds one to a load.';

export const oneBoundForAll = labTest<ConsistentHashing>({
  id: 'D6',
  title: 'a repeated key counts each time, and weights do not change the bound',
  reading: { work: 'mirrokni-2018', section: 'the description of the algorithm' },
  guide: GUIDE,
  run: async (subject) => {
    const functions = subject.functions();
    for (const { members, percent, keys, story, advice } of CASES) {
      const membership: Membership = { bits: 53, points: 4, members };
      const owners = functions.call('boundedOwners', membership, percent, keys);
      expectOneEach(functions, 'boundedOwners', owners, keys);
      const expected = boundedByDefinition(membership, percent, keys);
      functions.expect(
        expected.every((owner, index) => owners[index] === owner),
        `${story}. At ${percent} % the bound is ${boundOf(membership, percent, keys.length)}, so the owners are ${expected.join(', ')}, ` +
          `and boundedOwners says ${owners.join(', ')}`,
        undefined,
        `${advice}. ${GUIDE}`,
      );
    }
  },
});
