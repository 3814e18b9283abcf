import { describe, expect, it } from 'vitest';
import type { Lab } from '@netsplit/course';
import { labFiles, staffFiles } from '../src/lab-files.ts';
import { folderWith } from './scratch.ts';

const LAB = {
  'lab.json': '{}',
  'README.md': '# A lab',
  'contract.ts': "import type { Word } from './words.ts';\nexport const contract = 1 as Word;",
  'words.ts': 'export type Word = number;',
  'tests/index.ts': "import { partA } from './part-a.ts';\nexport const tests = partA;",
  'tests/part-a.ts': 'export const partA = [];',
  'tests/hidden-b.ts': 'export const partB = [];',
  'tests/lab.test.ts': "import { tests } from './index.ts';",
  'notes.txt': 'for the staff',
  'starter/index.ts': '// Begin here.',
  'solution/index.ts': '// The end.',
  'mutants/one.diff': '',
  'src/index.ts': '// What I tried myself.',
};
const labIn = (dir: string): Lab => ({ dir, name: 'a-lab', manifest: {} as Lab['manifest'] });

describe('the files of a lab for students', () => {
  it('are its pages, everything its entry points import, and the starter twice', async () => {
    const files = await labFiles(labIn(folderWith(LAB)));
    expect([...files.keys()].toSorted()).toEqual([
      'README.md',
      'contract.ts',
      'lab.json',
      'src/index.ts',
      'starter/index.ts',
      'tests/index.ts',
      'tests/part-a.ts',
      'words.ts',
    ]);
    expect(files.get('src/index.ts')).toBe(LAB['starter/index.ts']);
  });

  it('leave out a test whose import is commented out', async () => {
    const dir = folderWith({
      ...LAB,
      'tests/part-a.ts': [
        "// import { partB } from './hidden-b.ts';",
        "/*\nimport { partB } from './hidden-b.ts';\n*/",
        "export type { Shape } from './shape.ts';",
        'export const partA = [];',
      ].join('\n'),
      'tests/shape.ts': 'export type Shape = 1;',
    });
    const paths = [...(await labFiles(labIn(dir))).keys()];
    expect(paths).not.toContain('tests/hidden-b.ts');
    expect(paths).toContain('tests/shape.ts');
  });

  it('cannot include a test that imports the solution', async () => {
    const dir = folderWith({
      ...LAB,
      'tests/part-a.ts': "import '../solution/index.ts';\nexport const partA = [];",
    });
    await expect(labFiles(labIn(dir))).rejects.toThrow(
      'a-lab: a file for students imports solution/index.ts, which students do not get.',
    );
  });

  it('cannot miss an imported file, which the error names with its line', async () => {
    const dir = folderWith({ ...LAB, 'tests/index.ts': "export * from './part-z.ts';" });
    await expect(labFiles(labIn(dir))).rejects.toThrow(/tests\/index\.ts:1.*part-z/);
  });

  it('include more in the staff’s copy', () => {
    expect([...staffFiles(labIn(folderWith(LAB))).keys()]).toEqual([
      'solution/index.ts',
      'mutants/one.diff',
      'tests/hidden-b.ts',
      'tests/index.ts',
      'tests/part-a.ts',
    ]);
  });
});

it('includes types that are imported in double quotes', async () => {
  const dir = folderWith({ ...LAB, 'contract.ts': LAB['contract.ts'].replaceAll("'", '"') });
  expect((await labFiles(labIn(dir))).has('words.ts')).toBe(true);
});

it('leaves out the backups of editors and merges, which may hold a solution', async () => {
  const left = ['index.ts~', 'index.ts.orig', 'index.ts.bak', '#index.ts#', '__pycache__/a.pyc'];
  const more = Object.fromEntries(left.map((name) => [`starter/${name}`, '// The end.']));
  const files = await labFiles(labIn(folderWith({ ...LAB, ...more })));
  expect([...files.values()]).not.toContain('// The end.');
});

it('gives the staff the files that hidden tests import', () => {
  const dir = folderWith({
    ...LAB,
    'hidden/index.ts': "export * from '../nodes/liar.ts';",
    'nodes/liar.ts': '',
  });
  expect(staffFiles(labIn(dir)).has('nodes/liar.ts')).toBe(true);
});
