import { functionProperty, labTest, type LabTest } from '@netsplit/harness';
import fc from 'fast-check';
import type { ConsistentHashing } from '../contract.ts';
import type { Membership } from '../given.ts';
import { boundedByDefinition, boundOf, ownersByDefinition } from './definition.ts';
import { drawnKeys, drawnMembership, keys, memberships, namesOf, without } from './memberships.ts';
import { adviceOnBounded } from './part-d/advice.ts';
import { type Called, expectOneEach, moves } from './placement.ts';
import { counted, toldKeys, toldMembership } from './told.ts';

// Part D: bounded loads.

const KEYS = Array.from({ length: 30 }, (_, index) => `k${index + 1}`);
const FOUR: Membership = {
  bits: 8,
  points: 2,
  members: ['a', 'b', 'c', 'd'].map((name) => ({ name })),
};

const whoIsFullIsPassedBy = labTest<ConsistentHashing>({
  id: 'D1',
  title: 'a key whose owner is full goes to the next member clockwise that has room',
  reading: { work: 'mirrokni-2018', section: 'the description of the algorithm' },
  guide:
    'Place the keys in their order. Count what each member has; from the key’s place walk clockwise to ' +
    'the first whose count is below the bound. After the last point, go on with the first. The walk ends only if the bound is large enough: ' +
    'Math.ceil(keys.length * percent / (100 * members.length)).',
  run: async (subject) => {
    const functions = subject.functions();
    expectBounded(functions, FOUR, 125, KEYS);
    // All members become full, so the last keys pass several of them. The bound needs no rounding.
    expectBounded(functions, FOUR, 100, KEYS.slice(0, 28));
  },
});

const DIVIDE_LAST =
  'Here the bound is a whole number before rounding, and must stay that number. Do not round the even share first, and do not add 1. A fraction such as 1.12 is not exact, and Math.ceil rounds its error up. Multiply first and divide once: Math.ceil(keys * percent / (100 * members)).';

const theBoundIsRoundedUp = labTest<ConsistentHashing>({
  id: 'D2',
  title: 'the bound is rounded up, so that every key finds a place',
  reading: { work: 'mirrokni-2018', section: 'the description of the algorithm' },
  guide:
    'Five keys, two members, 100 percent: an even share is two and a half. With a bound of two, where does the fifth go?',
  run: async (subject) => {
    const two = { ...FOUR, members: FOUR.members.slice(0, 2) };
    const functions = subject.functions();
    expectBounded(functions, two, 100, KEYS.slice(0, 5));
    expectBounded(functions, two, 110, KEYS.slice(0, 10));
    expectBounded(functions, FOUR, 100, KEYS.slice(0, 1));
    // Here the bound is a whole number, 14 and 10. Computed with 1.12 and 8.33…, it is one more.
    expectBounded(functions, two, 112, KEYS.slice(0, 25), DIVIDE_LAST);
    expectBounded(
      functions,
      { ...FOUR, members: FOUR.members.slice(0, 3) },
      120,
      KEYS.slice(0, 25),
      DIVIDE_LAST,
    );
  },
});

interface Placing {
  readonly membership: Membership;
  readonly percent: number;
  readonly keys: readonly string[];
}

const nobodyIsAboveTheBound = functionProperty<ConsistentHashing, Placing>({
  id: 'D3',
  title: 'no member takes more than the bound, and no key goes further than it must',
  reading: { work: 'mirrokni-2018', section: 'the description of the algorithm' },
  guide:
    'Compare the case with the walk that D1 describes, key by key, in the order in which they are listed. If two points are at one place, their names decide the order as in A3.',
  violates: 'no load is above the bound',
  cases: fc.record({
    membership: memberships(),
    percent: fc.constantFrom(100, 110, 125, 150, 200, 400),
    keys,
  }),
  told: (one) => [
    ...toldMembership(one.membership),
    `bound: ${one.percent} % of an even share of ${counted(one.keys.length, 'key')}, which is ${boundOf(one.membership, one.percent, one.keys.length)}`,
    toldKeys(one.keys, one.membership.bits),
  ],
  check: (functions, { membership, percent, keys: asked }) =>
    expectBounded(functions, membership, percent, asked),
  needs: [
    {
      mark: 'a key met a member that was full',
      when: ({ membership, percent, keys: asked }) =>
        String(boundedByDefinition(membership, percent, asked)) !==
        String(ownersByDefinition(membership, asked)),
    },
    {
      mark: 'a member had as much as it may, and not all had',
      when: ({ membership, percent, keys: asked }) => {
        const placed = boundedByDefinition(membership, percent, asked);
        const bound = boundOf(membership, percent, asked.length);
        const counts = namesOf(membership).map(
          (name) => placed.filter((owner) => owner === name).length,
        );
        return counts.includes(bound) && Math.min(...counts) < bound;
      },
    },
  ],
});

const DRAWS = 20;
const MOVED_MEMBERS = 20;
const MOVED_KEYS = 600;
/**
 * The bound is twice an even share: ε = 1. The theorem limits how many keys move for each key of the member that leaves.
 * This test allows 1 + 2/ε² = 3 even shares on average. The reference moves 1.04 on average over 20 draws, and never
 * more than 1.6 in one draw.
 */
const PERCENT = 200;
const MOST_SHARES = 3;

const fewKeysMove = labTest<ConsistentHashing>({
  id: 'D4',
  title: 'when a member leaves, few keys move, and they are mostly its own',
  reading: { work: 'mirrokni-2018', section: 'the theorem on the moves of an update' },
  guide:
    'A key whose owner is full must go on along the ring: a key that goes to the least loaded member ' +
    'goes somewhere else as soon as anything changes.',
  run: async (subject, { seed }) => {
    const functions = subject.functions();
    let shares = 0;
    for (let draw = 0; draw < DRAWS; draw++) {
      const salt = `${seed}.${draw}`;
      const membership = drawnMembership(MOVED_MEMBERS, 10, salt);
      const drawn = drawnKeys(MOVED_KEYS, salt);
      const rest = without(membership, namesOf(membership).slice(0, 1));
      const before = boundedOf(functions, membership, PERCENT, drawn);
      const after = boundedOf(functions, rest, PERCENT, drawn);
      shares += moves(before, after).length / (MOVED_KEYS / MOVED_MEMBERS) / DRAWS;
    }
    functions.expect(
      shares > 0 && shares <= MOST_SHARES,
      `one of ${MOVED_MEMBERS} members left, and ${Math.round(shares * 100) / 100} even shares of the keys moved, in the mean ` +
        `over ${DRAWS} memberships: at ${PERCENT} % at most ${MOST_SHARES} should, and its own keys have to`,
    );
  },
});

function boundedOf(
  functions: Called,
  membership: Membership,
  percent: number,
  asked: readonly string[],
): ReadonlyMap<string, string> {
  const owners = functions.call('boundedOwners', membership, percent, asked);
  expectOneEach(functions, 'boundedOwners', owners, asked);
  return new Map(asked.map((key, index) => [key, owners[index] ?? '']));
}

function expectBounded(
  functions: Called,
  membership: Membership,
  percent: number,
  asked: readonly string[],
  ifOneTooMany?: string,
): void {
  const owners = boundedOf(functions, membership, percent, asked);
  const bound = boundOf(membership, percent, asked.length);
  const expected = boundedByDefinition(membership, percent, asked);
  const said = [...owners.values()];
  if (said.every((owner, index) => owner === expected[index])) return;
  const advice = adviceOnBounded(membership, bound, asked, said);
  for (const name of namesOf(membership)) {
    const count = said.filter((owner) => owner === name).length;
    functions.expect(
      count <= bound,
      `${name} has ${counted(count, 'key')} of ${asked.length}, and the bound for ${counted(membership.members.length, 'member')} at ${percent} % is ${bound}`,
      undefined,
      (count === bound + 1 ? ifOneTooMany : undefined) ?? advice,
    );
  }
  for (const [index, key] of asked.entries()) {
    functions.expect(
      owners.get(key) === expected[index],
      `when it is ${key}’s turn, the first member clockwise with less than ${counted(bound, 'key')} is ` +
        `${expected[index]}, and boundedOwners says ${JSON.stringify(owners.get(key))}`,
      undefined,
      advice,
    );
  }
}

export const partD: readonly LabTest[] = [
  whoIsFullIsPassedBy,
  theBoundIsRoundedUp,
  nobodyIsAboveTheBound,
  fewKeysMove,
];
