// The grader bundles a submission outside the jail, on a machine that has the solutions.

import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bundleSubject } from '../../src/subject/bundle.ts';
import { loadSubject } from '../../src/subject/index.ts';
import { contract, labFolder, load, outputsOf, refusalOf, serverWith } from './lab-folder.ts';

/** esbuild compiles this line, and acorn cannot parse it. */
const UNPARSED = 'type Twice = 1; type Twice = 2;';
const SOLUTION = { 'solution/index.ts': "export const answer = 'secret';" };
const ANSWERING = "onStart() { this.output('answer', answer); }";

describe('code gets no file from outside its folder', () => {
  test.each([
    `${UNPARSED} export * from '../solution/index.ts';`,
    `${UNPARSED} export { default } from '../solution/index.ts' with { type: 'text' };`,
    `${UNPARSED} export * from '@netsplit/simulator/host';`,
    `${UNPARSED} export import all = require('../solution/index.ts');`,
    `${UNPARSED} export const get = (name) => import('../solution/' + name);`,
    "declare const require: any; export const get = () => require('../solution/index.ts');",
    "declare const require: any; export const get = (name) => require('../solution/' + name);",
    "declare const r\\u0065quire: any; export const get = (name) => r\\u0065quire('../solution/' + name);",
    "declare const module: any; export const get = (name) => module.require('../solution/' + name);",
  ])('%s', async (line) => {
    const { message } = await refusalOf(load(serverWith('', line), SOLUTION));
    expect(message).toMatch(/cannot be imported|loads a file/);
  });

  test('as a source map', async () => {
    const map = {
      version: 3,
      sources: ['a.ts'],
      sourcesContent: ['secret'],
      mappings: 'AAAA;'.repeat(9),
    };
    const index = `${serverWith('')}\n//# sourceMappingURL=../other.map`;
    const { bundle } = await load(index, { 'other.map': JSON.stringify(map) });
    expect(bundle.map.includes('secret')).toBe(false);
  });

  test.each([
    "export * from '../solution/index.ts';",
    "export const get = (name) => import('../solution/' + name);",
  ])('even if the check has missed %s', async (text) => {
    const labDir = await labFolder(SOLUTION);
    const sourceDir = join(labDir, 'src');
    const path = join(sourceDir, 'index.ts');
    const files = new Map([[path, { path, name: 'src/index.ts', text }]]);
    const unchecked = { labDir, sourceDir, files, codeHash: '', warnings: [] };
    await expect(
      bundleSubject(unchecked, ['Server'], [], false).then(() => 'bundled'),
    ).rejects.toThrow('cannot be imported');
  });
});

describe('code gets its own files', () => {
  const ANSWER = 'export const answer = 42; export type Answer = number;';

  test('from a file that only esbuild can parse', async () => {
    const before = `${UNPARSED} import { answer } from './a.ts'; import { type M } from '../contract.ts';`;
    expect(outputsOf(await load(serverWith(ANSWERING, before), { 'src/a.ts': ANSWER }))).toEqual([
      42,
    ]);
  });

  test('if it exports only their types, or has a function with the name require', async () => {
    const before = `export { type Answer } from './a.ts'; export { type M } from '../contract.ts';
      function require(value: number) { return value && require(0); } const answer = 42;`;
    expect(outputsOf(await load(serverWith(ANSWERING, before), { 'src/a.ts': ANSWER }))).toEqual([
      42,
    ]);
  });

  test('and the given ones, in a folder behind a link', async () => {
    const real = await labFolder({
      'src/index.ts': serverWith(ANSWERING, "import { answer } from '../given.ts';"),
      'given.ts': "export * from './given/a';",
      'given/a.ts': ANSWER,
    });
    const labDir = join(await labFolder({}), 'link');
    await symlink(real, labDir);
    expect(outputsOf(await loadSubject({ labDir, source: 'src', contract }))).toEqual([42]);
  });
});
