// Labs import the libraries of the bundled command. Source files are found where they are.
import { expect, test } from 'vitest';

interface Hooks {
  resolvingTo(
    libraries: Record<string, string>,
  ): (name: string, context: object, next: () => string) => unknown;
}

test('an import finds the bundled library, and require.resolve the source file', async () => {
  const hooks = (await import(
    new URL('../bin/bundled-libraries.mjs', import.meta.url).href
  )) as Hooks;
  const library = '@netsplit/simulator/host';
  const resolve = hooks.resolvingTo({ [library]: 'file:///bundle/host.mjs' });
  const found = (way: string) =>
    resolve(library, { conditions: ['node', way] }, () => 'its source file');
  expect(found('import')).toMatchObject({ url: 'file:///bundle/host.mjs' });
  expect(found('require')).toBe('its source file');
});
