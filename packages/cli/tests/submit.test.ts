import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { takeIn, TOOL_FOLDERS } from '@netsplit/grader';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

test('submit packs neither the files of tools nor its own earlier archive', async () => {
  const lab = new LoneLab();
  lab.solve();
  const inSrc = { dir: join(lab.dir, 'src') };
  const { files } = await asked(inSrc, 'submit', 'echo', '--out', 'mine.tar.gz');
  for (const name of ['.git/config', '.DS_Store', '.index.ts.swp', '.#index.ts'])
    lab.write(`src/${name}`, 'x');
  expect(await asked(inSrc, 'submit', 'echo', '--out', 'mine.tar.gz')).toMatchObject({ files });
});

test('submit does not write its archive over the code', async () => {
  const lab = new LoneLab();
  lab.solve();
  const { exitCode } = await typed(lab, 'submit', '.', '--out', 'src/index.ts');
  expect(exitCode).toBe(3);
  expect(lab.read('src/index.ts')).toBe(lab.read('solution/index.ts'));
});

test('submit does not write its archive over another file', async () => {
  const lab = new LoneLab();
  lab.solve();
  lab.write('notes.md', 'mine');
  expect((await typed(lab, 'submit', '.', '--out', 'notes.md')).exitCode).toBe(3);
  expect(lab.read('notes.md')).toBe('mine');
});

test('submit says that --out names a folder', async () => {
  const lab = new LoneLab();
  lab.solve();
  const { exitCode, trouble } = await typed(lab, 'submit', '.', '--out', '.');
  expect(trouble?.message).toContain('is a folder');
  expect(exitCode).toBe(3);
});

test('submit refuses the program of another lab', async () => {
  const lab = new LoneLab();
  await typed(lab, 'new', 'python', '.', '--dir', 'mine');
  lab.write('mine/contract.py', lab.read('mine/contract.py').replace('lab echo', 'lab raft'));
  const { trouble } = await typed(lab, 'submit', '.', '--bin', 'mine');
  expect(trouble?.message).toContain('is a program for raft');
});

test('submit says that grading does not use a changed given.ts', async () => {
  const lab = new LoneLab();
  lab.solve();
  lab.write('given.ts', 'export const PAUSE_MS = 1;');
  const git = (line: string) => execFileSync('git', line.split(' '), { cwd: lab.dir });
  git('init -q');
  git('add given.ts');
  git('-c user.name=a -c user.email=a@b.example -c commit.gpgsign=false commit -qm given');
  expect((await typed(lab, 'submit', '.')).stdout).not.toContain('Changed since');
  lab.write('given.ts', 'export const PAUSE_MS = 2;');
  expect((await typed(lab, 'submit', '.')).stdout).toContain('was made: given.ts.');
});

test('a result does not replace source code, and a new program does not go into src', async () => {
  const lab = new LoneLab();
  lab.solve();
  const { trouble } = await typed(lab, 'view', '.', '--out', join(lab.dir, 'src/index.ts'));
  expect(trouble?.message).toContain('is source code');
  await typed({ dir: join(lab.dir, 'src') }, 'new', 'python', 'echo');
  expect(lab.has('echo-python/node.py')).toBe(true);
});

test('submit packs code with type errors, and counts them', async () => {
  const lab = new LoneLab();
  lab.write('src/index.ts', `${lab.read('solution/index.ts')}export const n: number = 'x';\n`);
  const { stdout, exitCode } = await typed(lab, 'submit', '.');
  expect(stdout).toContain('Type errors: 1.');
  expect(exitCode).toBe(0);
});

test('submit says that grading skips a node_modules in src', async () => {
  const lab = new LoneLab();
  lab.solve();
  expect((await typed(lab, 'submit', '.')).stdout).not.toContain('node_modules');
  lab.write('src/node_modules/pause.ts', 'export const PAUSE_MS = 50;');
  expect((await typed(lab, 'submit', '.')).stdout).toContain('Grading skips src/node_modules');
  lab.remove('src/node_modules');
  lab.write('src/.vscode/settings.json', '{}');
  expect((await typed(lab, 'submit', '.')).stdout).not.toContain('Grading skips');
  lab.write('src/.vscode/pause.ts', 'export const PAUSE_MS = 50;');
  expect((await typed(lab, 'submit', '.')).stdout).toContain('Grading skips src/.vscode');
});

// A handout has no grader, so submit cannot ask it.
test('submit warns of each file of code that it packs and the grader skips', async () => {
  const lab = new LoneLab();
  lab.solve();
  const packedFolders = [...TOOL_FOLDERS].filter((folder) => folder !== '.git');
  for (const name of [...packedFolders, '.pause.ts']) {
    const file = name.endsWith('.ts') ? name : `${name}/pause.ts`;
    lab.write(`src/${file}`, 'export const PAUSE_MS = 50;');
    const { stdout } = await typed(lab, 'submit', '.', '--out', 'mine.tar.gz');
    const { files } = await takeIn(join(lab.dir, 'mine.tar.gz'), 'echo');
    expect(files.map(({ path }) => path)).not.toContain(file);
    expect(stdout).toContain(`Grading skips src/${name}.`);
    lab.remove(`src/${name}`);
  }
});
