// Students may hand in their whole clone, and the course grows with each lab.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { INTAKE_LIMITS, takeIn } from '@netsplit/grader';
import { expect, onTestFinished, test } from 'vitest';

const ROOT = resolve(import.meta.dirname, '../..');

test.each(['zip', 'tar.gz'])(
  'a %s of the course needs at most half of each limit',
  async (kind) => {
    const folder = mkdtempSync(join(tmpdir(), 'netsplit-course-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const archive = join(folder, `course.${kind}`);
    const solution = ['--prefix=course/labs/raft/src/', '--add-file=labs/raft/starter/index.ts'];
    execFileSync('git', ['archive', '-o', archive, ...solution, '--prefix=course/', 'HEAD'], {
      cwd: ROOT,
    });
    const { entries, archiveBytes, unpackedBytes, fileBytes } = INTAKE_LIMITS;
    const { files } = await takeIn(archive, 'raft', {
      ...INTAKE_LIMITS,
      entries: entries / 2,
      archiveBytes: archiveBytes / 2,
      unpackedBytes: unpackedBytes / 2,
      fileBytes: fileBytes / 2,
    });
    expect(files.map(({ path }) => path)).toEqual(['index.ts']);
  },
);
