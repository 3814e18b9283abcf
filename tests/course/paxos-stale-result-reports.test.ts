// A client of paxos may get the result of its previous command through its own mistake, or through that of a replica.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

test('B7 also points to a replica that repeats a result for a newer number', async () => {
  const edit: Edit = ['replica.ts', 'latest?.number === number', 'latest?.number <= number'];
  const { advice } = await findingWith('paxos', [edit], 'B7');
  expect(advice).toContain('repeats a remembered result only for exactly that number');
});
