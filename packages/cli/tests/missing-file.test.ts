import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { troubleOf } from '../src/errors.ts';

const missing = (path: string) =>
  troubleOf(
    Object.assign(new Error('Cannot find module'), {
      code: 'ERR_MODULE_NOT_FOUND',
      url: pathToFileURL(path).href,
    }),
  );

test('a missing source file is named, and is not blamed on the packages', () => {
  expect(missing('src/gone.ts').message).toContain(resolve('src/gone.ts'));
  expect(missing('src/gone.ts').hint).not.toContain('node_modules');
  expect(missing('node_modules/some/gone.js').hint).toContain('node_modules');
});
