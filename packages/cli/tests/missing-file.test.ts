import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { troubleOf } from '../src/errors.ts';
import { LoneLab } from './lone-lab.ts';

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

test('a package that the tests of a lab import in vain is named', async () => {
  const lab = new LoneLab();
  lab.write('tests/index.ts', "import 'not-installed';");
  expect((await lab.netsplit(['test', '--solution'])).stderr).toContain("'not-installed'");
});
