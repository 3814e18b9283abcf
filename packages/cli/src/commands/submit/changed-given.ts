import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { fileHash, GIVEN_FILE, GIVEN_LIST, type Lab } from '@netsplit/course';
import { textIfThere } from '../../workspace/text-if-there.ts';
import { COURSE_LIST, hashesIn } from '../begin/course-files.ts';

/** The given files of a lab that are no longer as the student got them, by their paths in the lab. */
export function changedGivenFiles(lab: Lab): readonly string[] {
  const course = resolve(lab.dir, '../..');
  const list = [GIVEN_LIST, COURSE_LIST].map((name) => join(course, name)).find(existsSync);
  if (list === undefined) return uncommitted(lab);
  const hashes = readableHashesIn(list);
  if (hashes === undefined) return uncommitted(lab);
  const prefix = `labs/${basename(lab.dir)}/`;
  return Object.entries(hashes)
    .filter(([path]) => path.startsWith(prefix) && GIVEN_FILE.test(path))
    .filter(([path, hash]) => fileHash(textIfThere(join(course, path)) ?? '') !== hash)
    .map(([path]) => path.slice(prefix.length));
}

/** A damaged list must not keep a student from handing in. */
function readableHashesIn(list: string): ReturnType<typeof hashesIn> | undefined {
  try {
    return hashesIn(list);
  } catch {
    return undefined;
  }
}

/** A clone has no list, and its history does not tell the course's commits from the student's. */
function uncommitted({ dir }: Lab): readonly string[] {
  const args = ['diff', '--name-only', '--relative', 'HEAD', '--', 'given.ts', 'given'];
  const { status, stdout } = spawnSync('git', args, { cwd: dir, encoding: 'utf8' });
  return status === 0 ? stdout.split('\n').filter(Boolean) : [];
}
