import { readdirSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { unescape } from 'node:querystring';
import type { Lab } from '@netsplit/course';
import { textOf } from './text-files.ts';

/** Matches the target of a link or a picture, without its anchor. */
const TARGET = /\]\(([^()\s#:]{1,200})[\s#)]/g;
const NOT_FOR_STUDENTS = /^(\.\.|solution|another-solution|mutants|hidden)\//i;

/** The files that a lab's page links to or shows, and that students may get. */
export function linkedFiles(lab: Lab): string[] {
  return [...(textOf(lab.dir, 'README.md') ?? '').matchAll(TARGET)]
    .map(([, target = '']) => posix.join('.', unescape(target).replaceAll('\\', '/')))
    .filter((path) => !NOT_FOR_STUDENTS.test(path) && textOf(lab.dir, path) !== undefined);
}

/**
 * The files of a lab that students may miss, by their paths in the handout: those that the lab's page links to or shows, and
 * symbolic links in the starter.
 */
export function leftOutOf(lab: Lab, handout: ReadonlyMap<string, unknown>): string[] {
  const links = readdirSync(join(lab.dir, 'starter'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isSymbolicLink() && !entry.name.startsWith('.'))
    .map((entry) => relative(lab.dir, join(entry.parentPath, entry.name)).split(sep).join('/'));
  return [...new Set([...linkedFiles(lab), ...links])]
    .map((path) => `labs/${lab.name}/${path}`)
    .filter((path) => !handout.has(path))
    .toSorted();
}
