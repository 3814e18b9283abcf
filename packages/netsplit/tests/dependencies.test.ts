// The package that people install gets only the dependencies of the root's manifest.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOMS } from '../build/rooms.ts';

type Manifest = Partial<Record<'dependencies' | 'peerDependencies', Record<string, string>>>;

const manifestOf = (folder: string): Manifest =>
  JSON.parse(
    readFileSync(join(import.meta.dirname, '../../..', folder, 'package.json'), 'utf8'),
  ) as Manifest;

test.each(ROOMS)('the package lists every dependency of $folder', ({ folder }) => {
  const { dependencies, peerDependencies } = manifestOf('.');
  const needed = Object.keys(manifestOf(folder).dependencies ?? {});
  const listed = { ...dependencies, ...peerDependencies };
  expect(needed.filter((name) => !name.startsWith('@netsplit/') && !(name in listed))).toEqual([]);
});
