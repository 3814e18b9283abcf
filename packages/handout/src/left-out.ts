import { readdirSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import type { Lab } from '@netsplit/course';
import { type Files, textOf } from './text-files.ts';

/** Matches the target of a link or a picture, without its anchor. */
const TARGET = /\]\(([^()\s#:]{1,200})[\s#)]/g;
const NOT_FOR_STUDENTS = /^(\.\.|solution|another-solution|mutants|hidden)\//;

/**
 * The files of a lab that students may miss, by their paths in the handout: those that the lab's page links to or shows, and
 * symbolic links in the starter.
 */
export function leftOutOf(lab: Lab, handout: Files): string[] {
  const linked = [...(textOf(lab.dir, 'README.md') ?? '').matchAll(TARGET)]
    .map(([, target = '']) => posix.normalize(target))
    .filter((path) => !NOT_FOR_STUDENTS.test(path) && textOf(lab.dir, path) !== undefined);
  const links = readdirSync(join(lab.dir, 'starter'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isSymbolicLink() && !entry.name.startsWith('.'))
    .map((entry) => relative(lab.dir, join(entry.parentPath, entry.name)).split(sep).join('/'));
  return [...new Set([...linked, ...links])]
    .map((path) => `labs/${lab.name}/${path}`)
    .filter((path) => !handout.has(path))
    .toSorted();
}
