import { expect, test } from 'vitest';
import { failuresWith } from './edited-reference.ts';

test.each([
  ['this.random.between(0, 1)', 'integer(min, max)'],
  ["this.disk.get('key')", 'read(key)'],
  ['this.reply(1)', 'respond'],
])('the report of %s names the methods that exist', async (call, method) => {
  const edit = ['index.ts', 'this.send(', `${call}; $&`] as const;
  const [failure] = await failuresWith('first-contact', [edit], 'A1');
  expect(failure?.violation).toMatchObject({ cure: expect.stringContaining(method) });
});
