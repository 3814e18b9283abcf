import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { beginHistory } from '../src/commands/begin/own-tools.ts';
import { LoneLab } from './lone-lab.ts';

test('a repository that the student has made ignores the packages, too', async () => {
  const lab = new LoneLab();
  execFileSync('git', ['init', '--quiet'], { cwd: lab.dir });
  expect(await beginHistory(lab.dir)).toContain('repository already');
  expect(lab.read('.gitignore')).toContain('node_modules/');
});
