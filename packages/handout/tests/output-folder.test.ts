import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { MARKER } from '@netsplit/course';
import { beginHistory } from '../src/git-history.ts';
import { writeAtomically, refuseToOverwrite, writeFiles } from '../src/output-folder.ts';
import { folderWith } from './scratch.ts';

describe('the folder of a handout', () => {
  it('can be new or empty', () => {
    const folder = folderWith({});
    for (const place of [folder, join(folder, 'new')]) {
      expect(() => refuseToOverwrite(place, false)).not.toThrow();
    }
  });

  it('cannot contain anything else, even with force', () => {
    const folder = folderWith({ 'thesis.txt': 'years of work' });
    for (const force of [false, true]) {
      expect(() => refuseToOverwrite(folder, force)).toThrow('is neither empty nor a handout');
    }
    expect(() => refuseToOverwrite(join(folder, 'thesis.txt'), true)).toThrow('is a file');
  });

  it('can contain an earlier handout only with force', () => {
    const folder = folderWith({ [MARKER]: '{}' });
    expect(() => refuseToOverwrite(folder, false)).toThrow('already contains a handout');
    refuseToOverwrite(folder, true);
  });

  it('is written behind a link, and is as readable as any new folder', async () => {
    const folder = folderWith({ 'served/old.txt': 'old' });
    const served = join(folder, 'served');
    const { mode } = statSync(served);
    symlinkSync(served, join(folder, 'link'), 'junction');
    await writeAtomically(join(folder, 'link'), (staged) =>
      Promise.resolve(writeFiles(staged, new Map([['new.txt', 'new']]))),
    );
    expect(readdirSync(served)).toEqual(['new.txt']);
    expect(statSync(served).mode).toBe(mode);
  });

  it('is created completely or not at all', async () => {
    const folder = folderWith({ 'out/old.txt': 'old' });
    const out = join(folder, 'out');
    const broken = writeAtomically(out, async (staged) => {
      writeFiles(staged, new Map([['new.txt', 'new']]));
      return Promise.reject(new Error('the disk is full'));
    });
    await expect(broken).rejects.toThrow('the disk is full');
    expect(readFileSync(join(out, 'old.txt'), 'utf8')).toBe('old');
    await writeAtomically(out, async (staged) => {
      writeFiles(staged, new Map([['new.txt', 'new']]));
      return Promise.resolve();
    });
    expect(existsSync(join(out, 'old.txt'))).toBe(false);
    expect(readdirSync(dirname(out))).toEqual(['out']);
  });
});

it('force does not delete the grades in the staff’s copy', () => {
  const copy = { [MARKER]: '{}', 'packages/grader/package.json': '{}', 'node_modules/a': '' };
  refuseToOverwrite(folderWith(copy), true);
  const used = folderWith({ ...copy, 'results/grades.csv': '' });
  expect(() => refuseToOverwrite(used, true)).toThrow('results');
});

it('force does not delete files that were added to the staff’s copy, committed or not', async () => {
  const copy = folderWith({ [MARKER]: '{}', 'packages/grader/package.json': '{}' });
  await beginHistory(copy, [MARKER]);
  const add = (path: string): void => writeFiles(copy, new Map([[path, '']]));
  add('labs/raft/src/tried.ts');
  add('.DS_Store');
  refuseToOverwrite(copy, true);
  add('labs/raft/hidden/index.ts');
  const author = ['-c', 'user.name=staff', '-c', 'user.email=staff@example.org'];
  for (const command of ['add .', 'commit --no-gpg-sign -m Hide']) {
    execFileSync('git', [...author, ...command.split(' ')], { cwd: copy });
  }
  add('submissions.zip');
  expect(() => refuseToOverwrite(copy, true)).toThrow('labs/raft/hidden/index.ts, submissions.zip');
});
