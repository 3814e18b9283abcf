import { expect, test } from 'vitest';
import { withoutPassword } from '../../src/class/address.ts';

test.each([
  ['postgres://me:secret@db:5432/class', 'postgres://me@db:5432/class'],
  ['postgres://me:se#cr/et@db/class', 'postgres://me@db/class'],
  ['postgres://me:se@cret@db/class', 'postgres://me@db/class'],
  ['postgres://me@db:5432/class?password=secret', 'postgres://me@db:5432/class'],
  ['postgres://db:5432/class?password=se@cret&user=me', 'postgres://db:5432/class?user=me'],
  ['postgres://me:se?cret@db/class', 'postgres://me@db/class'],
  ['postgres://db:5432/class?user=ta@uni.example', 'postgres://db:5432/class?user=ta@uni.example'],
  [
    'postgres://me:secret@db/class?application_name=a@b',
    'postgres://me@db/class?application_name=a@b',
  ],
])('%s is shown as %s', (url, shown) => {
  expect(withoutPassword(url)).toBe(shown);
});
