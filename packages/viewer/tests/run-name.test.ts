import { AS_SEARCHED } from '@netsplit/simulator/trace';
import { expect, test } from 'vitest';
import { seedWords } from '../src/model/run-name.ts';

test.each([
  [{ seed: '48271', origin: { kind: 'test', seed: 3 } }, 'seed 3'],
  [{ seed: '48271', origin: { kind: 'scenario' } }, 'seed 48271'],
  [{ seed: '48271' }, 'seed 48271'],
  [{ seed: AS_SEARCHED, origin: { kind: 'test', seed: 3 } }, 'times are made up'],
])('the header of %j names the seed that repeats the run', (header, words) => {
  expect(seedWords(header)).toBe(words);
});
