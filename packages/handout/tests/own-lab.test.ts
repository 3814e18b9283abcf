import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Lab, labAt, readHandoutMarker } from '@netsplit/course';
import { makeHandout } from '../src/index.ts';
import { folderWith } from './scratch.ts';

const course = join(import.meta.dirname, '../../..');
const TEMPLATE = join(course, 'packages/cli/templates/lab');

/** The lab that `new lab` makes, with these files. */
function labWith(files: Readonly<Record<string, string>>): Lab {
  const dir = folderWith(files);
  cpSync(TEMPLATE, dir, { recursive: true, force: false });
  return labAt(dir);
}

test('a handout names the files that students would miss, and no folders of the author', async () => {
  const compilerOptions = {
    strict: true,
    typeRoots: ['../clone/node_modules/@types'],
    paths: { '@netsplit/harness': ['../clone/packages/harness/src/index.ts'] },
  };
  const lab = labWith({
    'tsconfig.json': JSON.stringify({ compilerOptions }),
    'README.md':
      '![A ring](ring.png) [B](part-b.md#top) [types](contract.ts) [ours](solution/index.ts)',
    'ring.png': '',
    'part-b.md': '',
  });
  symlinkSync(folderWith({}), join(lab.dir, 'starter/shared'), 'junction');
  const out = join(folderWith({}), 'handout');
  const { leftOut } = await makeHandout({ course, labs: [lab], out });
  expect(leftOut).toEqual(['part-b.md', 'starter/shared'].map((path) => `labs/new-lab/${path}`));
  expect(JSON.parse(readFileSync(join(out, 'labs/new-lab/tsconfig.json'), 'utf8'))).toEqual({
    compilerOptions: { strict: true },
  });
});

test.each(['starter/index.ts', 'starter/index copy.ts'])(
  'a solution in %s stops a handout',
  async (path) => {
    const lab = labWith({ [path]: readFileSync(join(TEMPLATE, 'solution/index.ts'), 'utf8') });
    const out = join(folderWith({}), 'handout');
    await expect(makeHandout({ course, labs: [lab], out })).rejects.toThrow(
      `the whole solution: ${path}`,
    );
  },
);

test("a handout has the pictures of a lab's page, and none that comes from its solution", async () => {
  const lab = labWith({
    'README.md':
      '![a](My%20Ring.PNG) ![b](/solution/plan.svg) ![c](linked/plan.svg) ![d](typo.png) <img width="9" src="e.svg"> ![f][f]\n\n[f]: <f 2.svg>',
    'e.svg': '<svg/>',
    'f 2.svg': '<svg/>',
    'solution/plan.svg': '<svg/>',
  });
  const bytes = Buffer.from([0x89, 0x50, 0xff, 0x0d, 0x0a, 0]);
  writeFileSync(join(lab.dir, 'My Ring.PNG'), bytes);
  symlinkSync(join(lab.dir, 'solution'), join(lab.dir, 'linked'), 'junction');
  const out = join(folderWith({}), 'handout');
  const { leftOut } = await makeHandout({ course, labs: [lab], out });
  expect(readFileSync(join(out, 'labs/new-lab/My Ring.PNG'))).toEqual(bytes);
  expect(existsSync(join(out, 'labs/new-lab/solution'))).toBe(false);
  for (const name of ['e.svg', 'f 2.svg'])
    expect(existsSync(join(out, 'labs/new-lab', name))).toBe(true);
  expect(leftOut).toEqual(
    ['linked/plan.svg', 'solution/plan.svg', 'typo.png'].map((path) => `labs/new-lab/${path}`),
  );
});

test('the copies of one term have one key only if they have one secret', async () => {
  const keyOf = async (secret: string, staff: boolean) => {
    const out = join(folderWith({}), 'handout');
    const variant = { term: 'spring', secret: Buffer.from(secret.repeat(16)) };
    await makeHandout({ course, labs: [labWith({})], out, staff, variant });
    return readHandoutMarker(out)?.variantKey;
  };
  const key = await keyOf('a', false);
  expect(await keyOf('a', true)).toBe(key);
  expect(await keyOf('b', true)).not.toBe(key);
});
