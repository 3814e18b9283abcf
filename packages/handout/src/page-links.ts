import { posix } from 'node:path';
import { unescape } from 'node:querystring';
import type { Lab } from '@netsplit/course';
import { textOf } from './text-files.ts';

/** Each matches the target of a link or a picture, without its anchor. No address with a scheme matches. */
const TARGETS = [
  // [label](target) and [label]: target
  /\](?:\(|: +)([^()<\s#:]{1,200})(?:[\s#)]|$)/g,
  // The same with <target>, which may contain spaces.
  /\](?:\(|: +)<([^<>\n#:]{1,200})[>#]/g,
  /<img\b[^<>]{0,500}\ssrc=["']([^"'#:]{1,200})["'#]/gi,
];
const NOT_FOR_STUDENTS = /^(\.\.|solution|another-solution|mutants|hidden)\//i;

/** The paths that a lab's page links to or shows, relative to the lab. */
export function linkedPaths(lab: Lab): string[] {
  const page = textOf(lab.dir, 'README.md') ?? '';
  return TARGETS.flatMap((pattern) => [...page.matchAll(pattern)]).map(([, target = '']) =>
    posix.join('.', unescape(target).replaceAll('\\', '/')),
  );
}

/** The linked files that exist, and that students may get. */
export function linkedFiles(lab: Lab): string[] {
  return linkedPaths(lab).filter(
    (path) => !NOT_FOR_STUDENTS.test(path) && textOf(lab.dir, path) !== undefined,
  );
}
