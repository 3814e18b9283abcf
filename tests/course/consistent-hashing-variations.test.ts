import { describe, expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

const NO_REPAIR: Edit = ['member.ts', 'this.compareWithSomebody();', ''];
const COUNTS_ANEW: Edit = [
  'member.ts',
  'this.setMember(true);',
  'this.setMember(true); this.requests = 0;',
];

describe('without the repair of part G, F10', { timeout: 120_000 }, () => {
  test('accepts a right member', async () => {
    expect(sentencesOf(await failuresWith('consistent-hashing', [NO_REPAIR], 'F10'))).toEqual([]);
  });

  test('rejects a member that counts its writes anew after a join', async () => {
    const failures = await failuresWith('consistent-hashing', [NO_REPAIR, COUNTS_ANEW], 'F10');
    expect(sentencesOf(failures)).toEqual([expect.stringMatching(/left, joined again/)]);
  });
});

test('the tests of the steps before repair need no repair', { timeout: 120_000 }, async () => {
  const failures = await failuresWith('consistent-hashing', [NO_REPAIR], 'G1 G2 G7 G8 G10');
  expect(sentencesOf(failures)).toEqual([]);
});

const retryAfter = (delay: string): Edit => ['member.ts', 'name, RETRY_AFTER_MS', `name, ${delay}`];

const DESIGNS: readonly (readonly [name: string, ids: string, ...edits: Edit[]])[] = [
  [
    'members in another order',
    'E3',
    ['member.ts', 'members: this.membersNow()', '$&.toReversed()'],
  ],
  [
    'a member that hands a new key on at once',
    'E4',
    NO_REPAIR,
    [
      'member.ts',
      'this.kept.set(key, after);',
      '$& if (before.length === 0) this.setTimer(SETTLE, 0);',
    ],
  ],
  [
    'repairs that wait for the next round',
    'F5',
    NO_REPAIR,
    ['member.ts', 'requests = 0;', '$& repairs = [];'],
    [
      'member.ts',
      'this.store(node, key, standing, REPAIR)',
      'this.repairs.push([node, key, standing])',
    ],
    [
      'member.ts',
      'private settle(): void {',
      '$& for (const repair of this.repairs.splice(0)) this.store(...repair, REPAIR);',
    ],
  ],
  ['retries on a common tick', 'G1', retryAfter('20 - (this.now() % 20)')],
  ['a retry each second', 'G1', retryAfter('1000')],
  [
    'a keeper that holds a further hint, and does not count it',
    'G1',
    [
      'member.ts',
      'if (standIn !== undefined)',
      'this.keepFor(keeper, request.key, request.versions); $&',
    ],
  ],
];

test.for(DESIGNS)(
  'consistent-hashing accepts %s in %s',
  { timeout: 120_000 },
  async ([, ids, ...edits]) => {
    expect(sentencesOf(await failuresWith('consistent-hashing', edits, ids))).toEqual([]);
  },
);
