import { functionProperty, labTest, type LabTest } from '@netsplit/harness';
import fc from 'fast-check';
import type { ConsistentHashing } from '../contract.ts';
import {
  type Hash64,
  hash64,
  MAGLEV_TABLE_SIZE,
  type Membership,
  pairName,
  placeOf,
} from '../given.ts';
import { expectAnyKeys } from './any-keys.ts';
import { failForKey } from './causes/wrong-key.ts';
import {
  jumpByDefinition,
  maglevByDefinition,
  rendezvousByDefinition,
  zonesOf,
} from './definition.ts';
import {
  drawnKeys,
  drawnMembership,
  keys,
  memberships,
  namesOf,
  reversed,
  without,
} from './memberships.ts';
import { adviceOnBucket, adviceOnScores, adviceOnTurn, roundsOfJump } from './part-c/advice.ts';
import { type Called, expectOneEach, moves, placed } from './placement.ts';
import { counted } from './told.ts';

// Part C: rendezvous hashing, jump hash and Maglev.

/**
 * The results of the published C++ code for 1, 2, 3 … buckets, copied from the test of
 * dgryski/go-jump.
 */
const PUBLISHED: readonly { readonly hash: Hash64; readonly buckets: readonly number[] }[] = [
  { hash: { high: 0, low: 0 }, buckets: Array.from({ length: 20 }, () => 0) },
  {
    hash: { high: 0, low: 1 },
    buckets: [0, 0, 0, 0, 0, 0, 6, 6, 6, 6, 6, 6, 6, 6, 6, 6, 6, 17, 17],
  },
  {
    hash: { high: 0, low: 0xdeadbeef },
    buckets: [0, 1, 2, 3, 3, 5, 5, 5, 5, 5, 5, 5, 5, 5, 5, 5, 16, 16, 16],
  },
  {
    hash: { high: 0x0ddc0ffe, low: 0xebadf00d },
    buckets: [0, 1, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 15, 15, 15, 15],
  },
];

const KEYS = Array.from({ length: 60 }, (_, index) => `k${index + 1}`);
const FOUR = ['a', 'b', 'c', 'd'];

interface Placing {
  readonly membership: Membership;
  readonly keys: readonly string[];
}

const highestBidWins = functionProperty<ConsistentHashing, Placing>({
  id: 'C1',
  title: 'rendezvous: the member whose score with the key is highest owns it',
  reading: { work: 'thaler-1998', section: 'the algorithm, highest random weight' },
  guide:
    'The score of a member for a key is placeOf(pairName(member, key), bits). Take the highest, even if it is 0; of equal ' +
    'ones, the smaller name’s.',
  violates: 'the highest random weight wins',
  cases: fc.record({ membership: memberships(), keys }),
  told: (one) => [
    `bits: ${one.membership.bits}`,
    `members: ${namesOf(one.membership).join(', ')}`,
    `scores: from 0 to ${2 ** one.membership.bits - 1}, both included`,
    `keys: ${one.keys.join(', ')}`,
  ],
  check: (functions, { membership, keys: asked }) => {
    for (const listed of [membership, reversed(membership)]) {
      for (const [key, owner] of placed(functions, 'rendezvousOwners', listed, asked)) {
        const expected = rendezvousByDefinition(membership, key);
        if (owner === expected) continue;
        const scores = namesOf(listed).map(
          (name) => `${name} ${placeOf(pairName(name, key), listed.bits)}`,
        );
        failForKey(functions, {
          key,
          expected,
          sentence: `the scores for ${key} are ${scores.join(', ')}. So its owner is ${expected}, and rendezvousOwners says ${owner}`,
          advice: adviceOnScores(listed.bits, key, expected, owner),
          ask: (alone) => functions.call('rendezvousOwners', listed, alone),
        });
      }
    }
    expectWeightsIgnored(functions, membership, asked);
  },
  needs: [
    { mark: 'there were several members', when: ({ membership }) => membership.members.length > 1 },
  ],
});

/** Call it when the owners are right without weights: then a wrong owner is due to the weights. */
function expectWeightsIgnored(
  functions: Called,
  membership: Membership,
  asked: readonly string[],
): void {
  const members = membership.members.map(({ name }, index) => ({ name, weight: index + 1 }));
  const weighted = { ...membership, members };
  for (const [key, owner] of placed(functions, 'rendezvousOwners', weighted, asked)) {
    const expected = rendezvousByDefinition(membership, key);
    if (owner === expected) continue;
    const weights = members.map(({ name, weight }) => `${weight} for ${name}`);
    failForKey(functions, {
      key,
      expected,
      sentence: `${expected} has the highest score for ${key}. With the weights ${weights.join(', ')}, rendezvousOwners says ${owner}`,
      advice:
        'Weights give points on the ring, and change no score. The score is placeOf(pairName(member, key), bits) alone.',
      ask: (alone) => functions.call('rendezvousOwners', weighted, alone),
    });
  }
}

interface Leaving extends Placing {
  readonly leaver: string;
}

const leaving = fc
  .record({ membership: memberships(2, 8), keys })
  .chain((one) =>
    fc.constantFrom(...namesOf(one.membership)).map((leaver) => ({ ...one, leaver })),
  );

const rendezvousIsMonotone = functionProperty<ConsistentHashing, Leaving>({
  id: 'C2',
  title: 'rendezvous: when a member leaves, only its own keys move',
  reading: { work: 'thaler-1998', section: 'the algorithm, highest random weight' },
  guide: 'A score must depend on the member and the key, and on nothing else.',
  violates: 'monotonicity: no key moves from one old member to another',
  cases: leaving,
  told: (one) => [
    `members: ${namesOf(one.membership).join(', ')}`,
    `leaving member: ${one.leaver}`,
    `keys: ${one.keys.join(', ')}`,
  ],
  check: (functions, { membership, keys: asked, leaver }) => {
    const before = placed(functions, 'rendezvousOwners', membership, asked);
    const after = placed(functions, 'rendezvousOwners', without(membership, [leaver]), asked);
    for (const { key, from, to } of moves(before, after)) {
      functions.expect(
        from === leaver,
        `${leaver} left, and ${key} moved from ${from}, which is still a member, to ${to}`,
      );
    }
  },
  needs: [
    {
      mark: 'the member that left had a key',
      when: ({ membership, keys: asked, leaver }) =>
        asked.some((key) => rendezvousByDefinition(membership, key) === leaver),
    },
  ],
});

/**
 * The first jump of this hash ends just beyond the last of {@link MANY_BUCKETS} buckets. If the divisor is too large by
 * one, the jump ends before that, in a wrong bucket.
 */
const FAR = { high: 1_205_765_767, low: 111_387_288 };
const MANY_BUCKETS = 2_145_000;

const COMPARE_THE_LOOP =
  'Compare your loop with the published one. It runs while j < buckets, and returns b. The jump: multiply (b + 1) by the quotient, and only then drop the fraction. ' +
  'The generator is 64 bits wide: key = BigInt.asUintN(64, key * 2862933555777941757n + 1n). A number keeps 53 bits, and BigInt(…) cannot bring back the rest: ' +
  'write the factor with its n, and convert each half of the hash before you join them. On numbers, | and << give a sign from 2³¹ on: 1 << 31 is negative.';

const jumpIsThePublished = labTest<ConsistentHashing>({
  id: 'C3',
  title: 'jump hash gives the published buckets, to the bit',
  reading: { work: 'lamping-veach-2014', section: 'the code' },
  guide: COMPARE_THE_LOOP,
  run: async (subject) => {
    const functions = subject.functions();
    for (const { hash, buckets } of PUBLISHED) {
      for (const [index, expected] of buckets.entries()) {
        const result = bucketsOf(functions, [hash], index + 1);
        functions.expect(
          result[0] === expected,
          `for the hash ${hex(hash)} and ${counted(index + 1, 'bucket')} the published code gives ${expected}, and jumpBuckets ${result[0]}`,
          result,
          `${roundsOfJump(hash, index + 1)} ${adviceOnBucket(result[0], index + 1) ?? COMPARE_THE_LOOP}`,
        );
      }
    }
    const [bucket] = bucketsOf(functions, [FAR], MANY_BUCKETS);
    const expected = jumpByDefinition(FAR, MANY_BUCKETS);
    functions.expect(
      bucket === expected,
      `for the hash ${hex(FAR)} and ${MANY_BUCKETS} buckets the published code gives ${expected}, and jumpBuckets ${bucket}`,
    );
  },
});

interface Growing {
  readonly buckets: number;
  readonly keys: readonly string[];
}

const jumpOnlyGrowsAtTheEnd = functionProperty<ConsistentHashing, Growing>({
  id: 'C4',
  title: 'jump hash: with a bucket more at the end, keys move into it alone',
  reading: { work: 'lamping-veach-2014', section: 'the code' },
  guide:
    'Compare with the published loop line by line: neither half of the hash has a sign; first multiply (b + 1) by the quotient, and only then drop the fraction; ' +
    'the shift by 33 takes bits away, it does not wrap.',
  violates: 'a key is in the bucket that the published code gives, and moves only into a new one',
  cases: fc.record({ buckets: fc.integer({ min: 1, max: 3000 }), keys }),
  told: (one) => [`buckets: ${one.buckets}, and then one more`, `keys: ${one.keys.join(', ')}`],
  check: (functions, { buckets, keys: asked }) => {
    const hashes = asked.map(hash64);
    const before = bucketsOf(functions, hashes, buckets);
    const after = bucketsOf(functions, hashes, buckets + 1);
    for (const [index, key] of asked.entries()) {
      const [from, to] = [before[index], after[index]];
      functions.expect(
        to === from || to === buckets,
        `a bucket was added after ${counted(buckets, 'bucket')}, and ${key} moved from ${from} to ${to}, which was there before`,
      );
      const expected = jumpByDefinition(hash64(key), buckets);
      functions.expect(
        from === expected,
        `for ${key} (${hex(hash64(key))}) and ${counted(buckets, 'bucket')} the published code gives ${expected}, and jumpBuckets ${from}`,
      );
    }
  },
  needs: [
    {
      mark: 'a key moved into the new bucket',
      when: ({ buckets, keys: asked }) =>
        asked.some((key) => jumpByDefinition(hash64(key), buckets + 1) === buckets),
    },
    { mark: 'there were many buckets', when: ({ buckets }) => buckets > 1000 },
  ],
});

const jumpCountsByTheList = labTest<ConsistentHashing>({
  id: 'C5',
  title: 'jump hash: the member that is listed as number b is bucket b',
  reading: { work: 'lamping-veach-2014', section: 'the code' },
  guide: 'The bucket of hash64(key) is an index into the list of members.',
  run: async (subject) => {
    const functions = subject.functions();
    const membership = { members: FOUR.map((name) => ({ name })), points: 1, bits: 53 };
    const members = FOUR.map((name, index) => ({ name, weight: index + 1 }));
    const weighted = { ...membership, members };
    for (const listed of [membership, reversed(membership), weighted]) {
      for (const [key, owner] of placed(functions, 'jumpOwners', listed, KEYS)) {
        const bucket = jumpByDefinition(hash64(key), FOUR.length);
        const expected = listed.members[bucket]?.name;
        if (owner === expected) continue;
        failForKey(functions, {
          key,
          expected,
          sentence: `${key} is in bucket ${bucket}, which is ${expected} in the list ${namesOf(listed).join(', ')}, and jumpOwners says ${owner}`,
          advice:
            listed === weighted
              ? 'These members have weights. Weights give points on the ring, and jump hash has no ring: each member is one bucket.'
              : listed === membership
                ? undefined
                : 'Your owners were right for the list a, b, c, d. Do not sort the members here: jump hash alone depends on the order of the list.',
          ask: (alone) => functions.call('jumpOwners', listed, alone),
        });
      }
    }
    expectAnyKeys(
      functions,
      'jumpOwners',
      (asked) => functions.call('jumpOwners', membership, asked),
      (key) => FOUR[jumpByDefinition(hash64(key), FOUR.length)],
    );
  },
});

const theTableIsFilledInTurns = labTest<ConsistentHashing>({
  id: 'C6',
  title: 'Maglev: in turns, each member takes the next entry on its list that is free',
  reading: { work: 'eisenbud-2016', section: '3.4 Consistent Hashing' },
  guide:
    'permutationOf(member, size) gives offset and skip. Members take turns in the order of their names; ' +
    'each goes on from where it was, skip entries at a time, to one that is free.',
  run: async (subject) => {
    const functions = subject.functions();
    for (const size of [2, 7, 31]) {
      for (const names of [FOUR.slice(0, 1), FOUR.slice(0, 3), FOUR.toReversed()]) {
        const table = tableOf(functions, names, size);
        const expected = maglevByDefinition(names, size);
        functions.expect(
          String(table) === String(expected),
          `a table of ${size} entries for ${names.join(', ')} is ${expected.join(' ')}, and maglevTable says ${table.join(' ')}`,
          undefined,
          adviceOnTurn(names, table),
        );
      }
    }
  },
});

const keysAreLookedUp = labTest<ConsistentHashing>({
  id: 'C7',
  title: 'Maglev: a key is looked up in the table by its place, modulo the size',
  reading: { work: 'eisenbud-2016', section: '3.4 Consistent Hashing' },
  guide: 'table[placeOf(key, 53) % MAGLEV_TABLE_SIZE]',
  run: async (subject) => {
    const functions = subject.functions();
    const membership = { members: FOUR.map((name) => ({ name })), points: 1, bits: 53 };
    const table = maglevByDefinition(FOUR, MAGLEV_TABLE_SIZE);
    for (const [key, owner] of placed(functions, 'maglevOwners', membership, KEYS)) {
      const entry = placeOf(key, 53) % MAGLEV_TABLE_SIZE;
      if (owner === table[entry]) continue;
      failForKey(functions, {
        key,
        expected: table[entry],
        sentence: `${key} has entry ${entry}, which is ${table[entry]}’s, and maglevOwners says ${owner}`,
        ask: (alone) => functions.call('maglevOwners', membership, alone),
      });
    }
    expectAnyKeys(
      functions,
      'maglevOwners',
      (asked) => functions.call('maglevOwners', membership, asked),
      (key) => table[placeOf(key, 53) % MAGLEV_TABLE_SIZE],
    );
  },
});

/**
 * The share of the remaining members' entries that may get another owner. With 16 members it is 2.2 % on average for
 * the reference, and was at most 3.4 % in 5,000 draws. Section 5.3 of the paper has measurements, too.
 */
const MOST_DISRUPTED = 0.06;

interface Table {
  readonly names: readonly string[];
  readonly leaver: string;
}

const maglevIsEvenAndNearlyMonotone = functionProperty<ConsistentHashing, Table>({
  id: 'C8',
  title: 'Maglev: shares differ by at most one entry, and a leave moves few entries of others',
  reading: { work: 'eisenbud-2016', section: '5.3 Consistent Hashing' },
  guide:
    'Shares differ by one at most because members take turns. Little disruption comes from each member having an order of its own: ' +
    'are offset and skip those of the member?',
  violates: 'the load is even, and disruption is small',
  cases: fc
    .uniqueArray(
      fc.integer({ min: 1, max: 99 }).map((n) => `n${n}`),
      { minLength: 2, maxLength: 16 },
    )
    .chain((names) => fc.constantFrom(...names).map((leaver) => ({ names, leaver }))),
  told: ({ names, leaver }) => [`members: ${names.join(', ')}`, `leaving member: ${leaver}`],
  check: (functions, { names, leaver }) => {
    const before = tableOf(functions, names, MAGLEV_TABLE_SIZE);
    const counts = names.map((name) => before.filter((owner) => owner === name).length);
    functions.expect(
      Math.max(...counts) - Math.min(...counts) <= 1,
      `of ${MAGLEV_TABLE_SIZE} entries one member has ${Math.max(...counts)} and another ${Math.min(...counts)}: they take turns`,
    );
    const rest = names.filter((name) => name !== leaver);
    const after = tableOf(functions, rest, MAGLEV_TABLE_SIZE);
    const movedIn = (old: readonly string[], now: readonly string[]): number =>
      old.filter((owner, entry) => owner !== leaver && owner !== now[entry]).length;
    const moved = movedIn(before, after);
    // A few sets of names are unlucky: Maglev itself moves more than the limit for them.
    const movedByMaglev = (): number =>
      movedIn(
        maglevByDefinition(names, MAGLEV_TABLE_SIZE),
        maglevByDefinition(rest, MAGLEV_TABLE_SIZE),
      );
    const others = before.filter((owner) => owner !== leaver).length;
    functions.expect(
      moved <= MOST_DISRUPTED * others || moved <= movedByMaglev(),
      `${leaver} left, and ${moved} of the ${others} entries of the other members changed hands`,
    );
  },
  needs: [{ mark: 'there were many members', when: ({ names }) => names.length > 10 }],
});

const SHARE_DRAWS = 20;
const SHARE_KEYS = 500;
const SHARE_MEMBERS = 10;

/**
 * Rendezvous and jump hash give each member the same chance for each key. So the number of keys of a member is binomial,
 * and the relative variance is (n − 1) / K. Over 20 draws of 10 members, the measured variance has a standard deviation of
 * √2 / √(20 · 9) of that: 11 %. The tolerance of 60 % is more than five of these. One of a million correct solutions fails.
 */
const sharesAreEven = labTest<ConsistentHashing>({
  id: 'C9',
  title: 'rendezvous and jump: shares are as even as chance allows, with no points at all',
  reading: { work: 'lamping-veach-2014', section: 'the comparison with Karger et al.' },
  guide: 'Does each member have the same chance for a key, whatever the other keys are?',
  run: async (subject, { seed }) => {
    const functions = subject.functions();
    for (const scheme of ['rendezvousOwners', 'jumpOwners'] as const) {
      let squares = 0;
      for (let draw = 0; draw < SHARE_DRAWS; draw++) {
        const salt = `${seed}.${draw}`;
        const membership = drawnMembership(SHARE_MEMBERS, 1, salt);
        const drawn = drawnKeys(SHARE_KEYS, salt);
        const owners = [...placed(functions, scheme, membership, drawn).values()];
        for (const name of zonesOf(membership).keys()) {
          const count = owners.filter((owner) => owner === name).length;
          squares += ((count * SHARE_MEMBERS) / SHARE_KEYS - 1) ** 2;
        }
      }
      const measured = squares / (SHARE_DRAWS * SHARE_MEMBERS);
      const expected = (SHARE_MEMBERS - 1) / SHARE_KEYS;
      functions.expect(
        measured > 0.4 * expected && measured < 1.6 * expected,
        `by ${scheme}, ${SHARE_MEMBERS} members' loads differ from the mean by ${deviation(measured)} of it, and ` +
          `${deviation(expected)} is expected of ${SHARE_KEYS} keys that fall by chance`,
      );
    }
  },
});

function deviation(variance: number): string {
  return `${Math.round(1000 * Math.sqrt(variance)) / 10} %`;
}

function hex({ high, low }: Hash64): string {
  return `0x${[high, low].map((half) => half.toString(16).padStart(8, '0')).join('')}`;
}

function bucketsOf(
  functions: Called,
  hashes: readonly Hash64[],
  buckets: number,
): readonly number[] {
  const found = functions.call('jumpBuckets', hashes, buckets);
  expectOneEach(functions, 'jumpBuckets', found, hashes.map(hex));
  return found;
}

function tableOf(functions: Called, names: readonly string[], size: number): readonly string[] {
  const table = functions.call('maglevTable', names, size);
  functions.expect(
    Array.isArray(table) && table.length === size,
    `maglevTable was asked for ${size} entries, each with the name of a member, and returned ${
      Array.isArray(table)
        ? `${table.length}: ${table.slice(0, 8).join(' ') || 'none'}`
        : typeof table
    }`,
  );
  const entry = table.findIndex((owner) => !names.includes(owner));
  functions.expect(
    entry < 0,
    `in a table of ${size} entries for ${names.join(', ')}, maglevTable has ${JSON.stringify(table[entry])} in entry ${entry}, which is no name of a member`,
    undefined,
    'Write the name of the member into an entry, not its index. If the entry is still free, count the entries that are taken: a turn never overwrites one, and the turns go on until the table is full, also into a last round that not all members finish.',
  );
  return table;
}

export const partC: readonly LabTest[] = [
  highestBidWins,
  rendezvousIsMonotone,
  jumpIsThePublished,
  jumpOnlyGrowsAtTheEnd,
  jumpCountsByTheList,
  theTableIsFilledInTurns,
  keysAreLookedUp,
  maglevIsEvenAndNearlyMonotone,
  sharesAreEven,
];
