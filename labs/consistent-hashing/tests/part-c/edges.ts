import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import type { Hash64 } from '../../given.ts';
import { jumpByDefinition } from '../definition.ts';

/** Times the factor of the published generator, this is 1 modulo 2⁶⁴. So it undoes a step of the generator. */
const INVERSE = 16133697096952638549n;

/** The least and the greatest value of `key >> 33`, and the two between which the first jump changes from bucket 2 to 1. */
const DRAWS = [0, 2 ** 30 - 1, 2 ** 30, 2 ** 31 - 1];

/** A hash for which `key >> 33` has this value after the first step. */
function hashThatDraws(draw: number): Hash64 {
  const key = BigInt.asUintN(64, ((BigInt(draw) << 33n) - 1n) * INVERSE);
  return { high: Number(key >> 32n), low: Number(BigInt.asUintN(32, key)) };
}

/** The published code takes a signed number of 32 bits. With this many buckets, half of all last jumps end beyond 2³². */
const MOST_BUCKETS = 2 ** 31 - 1;
const FAR_JUMPERS = Array.from({ length: 20 }, (_, index) => ({ high: index + 1, low: index }));

export const jumpsAtTheEdge = labTest<ConsistentHashing>({
  id: 'C10',
  title: 'jump hash gives the published bucket where a jump ends at the edge of one',
  reading: { work: 'lamping-veach-2014', section: 'the code' },
  guide:
    'The next bucket is (b + 1) · (2³¹ / ((key >> 33) + 1)), rounded down. Check each + 1, also that of the generator.',
  run: async (subject) => {
    const functions = subject.functions();
    for (const draw of DRAWS) {
      const hash = hashThatDraws(draw);
      const buckets = JSON.stringify(functions.call('jumpBuckets', [hash], 2));
      const expected = JSON.stringify([jumpByDefinition(hash, 2)]);
      functions.expect(
        buckets === expected,
        `for a hash whose first key >> 33 is ${draw}, and 2 buckets, the published code gives ${expected}, and jumpBuckets ${buckets}`,
      );
    }
    for (const hash of FAR_JUMPERS) {
      const result = functions.call('jumpBuckets', [hash], MOST_BUCKETS);
      const expected = jumpByDefinition(hash, MOST_BUCKETS);
      functions.expect(
        JSON.stringify(result) === `[${expected}]`,
        `for ${MOST_BUCKETS} buckets the published code gives [${expected}], and jumpBuckets ${JSON.stringify(result)}`,
        result,
        'A jump may end beyond 2³². Round it down with Math.floor: | 0 and >>> 0 keep only 32 bits of it.',
      );
    }
  },
});
