// The advice for slips in the functions of parts A to D.

import { expect, it } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'points that are numbered from 1',
    'A1',
    /^Your owners fit a ring whose points are numbered from 1/,
    ['ring.ts', 'pointName(member, index)', 'pointName(member, index + 1)'],
  ],
  [
    'a point too many',
    'A1',
    /^Your owners fit a ring on which each member has one point too many/,
    ['ring.ts', 'Float64Array(points * weight)', 'Float64Array(points * weight + 1)'],
  ],
  [
    'a search that passes the point at the key',
    'A1',
    /^Your owners fit a search that passes a point/,
    ['ring.ts', '(places[index] ?? 0) < place', '(places[index] ?? 0) <= place'],
  ],
  [
    'a key at the remainder of its hash',
    'A1',
    /^Your owners fit keys that stand at the last bits/,
    ['ring.ts', 'placeOf(key, this.bits)', 'placeOf(key, 53) % 2 ** this.bits'],
  ],
  [
    'places that are sorted as texts',
    'A3',
    /^Your owners fit points that are sorted as texts/,
    [
      'ring.ts',
      "return this.owners[this.firstFrom(placeOf(key, this.bits))] ?? '';",
      `const sorted = [...this.places].sort();
       const place = sorted.find((one) => one >= placeOf(key, this.bits)) ?? sorted[0];
       return this.owners[this.places.indexOf(place)];`,
    ],
  ],
  [
    'names in the order of a dictionary',
    'A3',
    /localeCompare/,
    ['ring.ts', 'a.name < b.name ? -1 : 1', 'a.name.toLowerCase() < b.name.toLowerCase() ? -1 : 1'],
  ],
  [
    'a wrap-around to the last point of a shared place',
    'A7',
    /both at place \d+.*after the last point/,
    [
      'ring.ts',
      'places.length ? 0 : index',
      'places.length ? places.lastIndexOf(places[0]) : index',
    ],
  ],
  [
    'a walk from a place of 53 bits',
    'B2',
    /does not begin with the owner.*placeOf\(key, membership\.bits\)/,
    ['preference.ts', 'placeOf(key, bits)', 'placeOf(key, 53)'],
  ],
  [
    'a tie that the later member wins',
    'C1',
    /have the same score.*>=.*membership\.bits/,
    ['rendezvous.ts', ' || (bid === highest && name > winner)', ''],
  ],
  [
    'a jump into the bucket after the last',
    'C3',
    /There is no bucket 6.*j < buckets/,
    ['jump.ts', 'next < buckets', 'next <= buckets'],
  ],
  [
    'buckets in the order of the names',
    'C5',
    /Do not sort/,
    [
      'index.ts',
      'members[jumpBucket(',
      'members.toSorted((a, b) => (a.name < b.name ? -1 : 1))[jumpBucket(',
    ],
  ],
  [
    'keys that are placed in sorted order',
    'D1',
    /^Your owners are those that sorted keys get/,
    ['bounded.ts', 'return keys.map(', 'return keys.toSorted().map('],
  ],
  [
    'a bound of distinct keys',
    'D6',
    /^Compute the bound from keys\.length/,
    ['bounded.ts', '(keys.length * percent)', '(new Set(keys).size * percent)'],
  ],
];

it.for(MISTAKES)('consistent-hashing explains %s in %s', async ([, id, said, ...edits]) => {
  const { advice } = await findingWith('consistent-hashing', edits, id);
  expect(advice).toMatch(said);
});
