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
