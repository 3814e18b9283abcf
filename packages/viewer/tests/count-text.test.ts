import { expect, it } from 'vitest';
import { countText } from '../src/model/count-text.ts';

it.each([0, 7, 999, 1000, 12_345, 100_000, 1_000_000])('writes %i as English does', (count) => {
  expect(countText(count)).toBe(count.toLocaleString('en'));
});
