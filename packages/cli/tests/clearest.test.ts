import type { TestResult } from '@netsplit/harness';
import { expect, test } from 'vitest';
import { clearestOf } from '../src/commands/test/clearest.ts';

const failed = (id: string, event: number, advice: string) =>
  ({
    id,
    part: 'B',
    status: 'failed',
    failure: { advice, violation: { kind: 'expectation', event } },
  }) as TestResult;

test.each([
  ['First make B8 pass.', 'B8'],
  ['This is like B8.', 'B8'],
  ['First make B81 pass.', 'B10'],
])('with the advice "%s" in the shorter failure B10, %s is shown in full', (advice, shown) => {
  expect(clearestOf([failed('B8', 40, 'See B10.'), failed('B10', 5, advice)])?.id).toBe(shown);
});

test('a search that met a property in no run has no short story', () => {
  const violation = { kind: 'expectation', event: 2, isNeverMet: true };
  const unmet = { ...failed('B10', 2, ''), failure: { violation } } as TestResult;
  expect(clearestOf([failed('B1', 40, ''), unmet])?.id).toBe('B1');
});

const stalled = (id: string, event: number, sentence: string) =>
  ({
    id,
    part: 'B',
    status: 'failed',
    failure: { violation: { kind: 'stalled', event, sentence } },
  }) as TestResult;

test.each([
  [900, 'no answer', 'B1'],
  [900, 'no leader', 'B7'],
  [20, 'no answer', 'B7'],
])(
  'if B1 stalls with "no answer", and B7 after %i events with "%s", %s is shown',
  (event, sentence, shown) => {
    const results = [stalled('B1', 1000, 'no answer'), stalled('B7', event, sentence)];
    expect(clearestOf(results)?.id).toBe(shown);
  },
);
