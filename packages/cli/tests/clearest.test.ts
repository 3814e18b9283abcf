import type { TestResult } from '@netsplit/harness';
import { expect, test } from 'vitest';
import { clearestOf } from '../src/commands/test/clearest.ts';

const failed = (id: string, kind: string, event?: number, advice = `advice ${id}x`, more = {}) =>
  ({
    id,
    part: id[0],
    kind,
    status: 'failed',
    failure: { advice, violation: { kind: 'expectation', event, ...more } },
  }) as TestResult;
const passed = (id: string) => ({ id, part: id[0], status: 'passed' }) as TestResult;
const shown = (...results: TestResult[]) => clearestOf(results)?.id;

test('the first example is shown, although later tests fail sooner', () => {
  const later = [failed('B2', 'example', 11), failed('B3', 'property', 6), passed('C1')];
  expect(shown(failed('B1', 'example', 4000), ...later, failed('C2', 'example', 3))).toBe('B1');
});

test('an example of functions has no events, and is shown before a later one', () => {
  expect(shown(failed('B3', 'example'), failed('B13', 'example', 14))).toBe('B3');
});

test('an example is shown before an earlier property', () => {
  expect(shown(failed('B7', 'property', 13), failed('B11', 'example', 30))).toBe('B11');
});

test('of properties and searches, the shortest failure is shown', () => {
  expect(shown(failed('B7', 'property', 40), failed('B8', 'exhaustive', 12))).toBe('B8');
});

test.each([
  [900, 20, 'B7'],
  [900, 800, 'B1'],
  [40, 5, 'B1'],
])('with the same advice after %i and %i events, %s is shown', (first, second, id) => {
  const advice = 'Send it again.';
  expect(
    shown(failed('B1', 'example', first, advice), failed('B7', 'property', second, advice)),
  ).toBe(id);
});

test('a later example with a long run is not shown, however early it goes wrong', () => {
  const [first, later] = [
    failed('B1', 'example', 900, 'Again.'),
    failed('B2', 'example', 20, 'Again.'),
  ];
  expect(shown(first, { ...later, events: 30 })).toBe('B2');
  expect(shown(first, { ...later, events: 5000 })).toBe('B1');
});

test('a property that did not shrink gives way to a later part, if that is begun', () => {
  const results = [failed('B7', 'property', 17_000), failed('C2', 'example', 16)];
  expect(shown(...results)).toBe('B7');
  expect(shown(...results, passed('C3'))).toBe('C2');
});

test.each([
  ['First make B8 pass.', 'B8'],
  ['This is like B8.', 'B8'],
  ['First make B81 pass.', 'B10'],
])('with the advice "%s" in the example B10, %s is shown', (advice, id) => {
  expect(shown(failed('B8', 'property', 40, 'See B10.'), failed('B10', 'example', 5, advice))).toBe(
    id,
  );
});

test('a search that met a property in no run is shown only if nothing else failed', () => {
  const unmet = failed('B10', 'exhaustive', 2, '', { isNeverMet: true });
  expect(shown(failed('B1', 'property', 40), unmet)).toBe('B1');
  expect(shown(unmet)).toBe('B10');
});
