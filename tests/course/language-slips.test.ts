import { expect, test } from 'vitest';
import { failuresWith } from './edited-reference.ts';

test.each([
  ['this.random.between(0, 1)', 'integer(min, max)'],
  ["this.disk.get('key')", 'read(key)'],
  ['this.random()', 'call one of its methods'],
  ['this.reply(1)', 'respond'],
])('the report of %s names the methods that exist', async (call, method) => {
  const edit = ['index.ts', 'this.send(', `${call}; $&`] as const;
  const [failure] = await failuresWith('first-contact', [edit], 'A1');
  expect(failure?.violation).toMatchObject({ cure: expect.stringContaining(method) });
});

test('a message to a position in a list is traced to for … in', async () => {
  const edit = [
    'index.ts',
    'this.send(',
    'for (const to in this.peers) this.send(to, 1); $&',
  ] as const;
  const [failure] = await failuresWith('first-contact', [edit], 'A1');
  expect(failure?.text).toContain('for … of gives the items');
});

test('a timer whose handler does nothing is not only told to set itself again', async () => {
  const edit = [
    'server.ts',
    'onTimer(): void {',
    'onTimer(name?: string): void { if (name) return;',
  ] as const;
  const [failure] = await failuresWith('primary-backup', [edit], 'A1');
  expect(failure?.advice).toContain('That handler did nothing at all');
});
