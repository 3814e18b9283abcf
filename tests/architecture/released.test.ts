// `released.json` lists the names of the release b8089a3. Users rely on them, so none may go away.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { definitionOf } from '@netsplit/cli';
import { parseManifest } from '@netsplit/course';
import { parseSync } from 'oxc-parser';
import { expect, test } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** Each text is a list of names with spaces between them. */
type Released = Record<'exports' | 'commands' | 'labs', Record<string, string>> & {
  scripts: string;
};

const released = JSON.parse(read('tests/architecture/released.json')) as Released;

function missing(names: string, present: readonly unknown[]): string[] {
  return names.split(' ').filter((name) => name !== '' && !present.includes(name));
}

/** The names of the values and types that a module exports. */
function exportsOf(specifier: string, importer: string): string[] {
  const file = createRequire(importer).resolve(specifier);
  const { staticExports } = parseSync(file, readFileSync(file, 'utf8')).module;
  return staticExports
    .flatMap(({ entries }) => entries)
    .flatMap(
      ({ exportName, moduleRequest }) =>
        exportName.name ??
        (moduleRequest === null ? 'default' : exportsOf(moduleRequest.value, file)),
    );
}

test.each(Object.entries(released.exports))('%s keeps its exports', (entry, names) => {
  const specifier = entry.startsWith('labs/') ? `./${entry}` : entry;
  expect(missing(names, exportsOf(specifier, join(ROOT, 'package.json')))).toEqual([]);
});

test.each(Object.entries(released.commands))(
  'netsplit %s keeps its flags and choices',
  { timeout: 120_000 },
  async (words, names) => {
    const [name = '', inner] = words.split(' ');
    const outer = await definitionOf(name);
    const command =
      inner === undefined ? outer : outer.commands.find((one) => one.name() === inner);
    const flags = command?.options.flatMap(({ short, long, argChoices = [] }) => [
      short,
      long,
      ...argChoices.map((choice) => `${long}=${choice}`),
    ]);
    expect(flags && missing(names, flags)).toEqual([]);
  },
);

test.each(Object.entries(released.labs))(
  '%s keeps its parts, tests and scenarios',
  (lab, names) => {
    const file = `labs/${lab}/lab.json`;
    const { parts, tests, scenarios } = parseManifest(file, read(file));
    const ids = [...parts, ...tests, ...scenarios].map(({ id }) => id);
    expect(missing(names, ids)).toEqual([]);
  },
);

test('package.json keeps its scripts', () => {
  const { scripts } = JSON.parse(read('package.json')) as { scripts: object };
  expect(missing(released.scripts, Object.keys(scripts))).toEqual([]);
});
