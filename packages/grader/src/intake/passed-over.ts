import { posix } from 'node:path';
import type { Found } from './entry.ts';
import { numberedName } from './kinds.ts';
import { prefixOf, programsIn, type SolutionFolder } from './layout.ts';
import { shownName } from './refusal.ts';

/**
 * The files beside a solution in TypeScript that may hold the student's work instead: a later copy of
 * its `index.ts`, or the main file of a program for this lab.
 */
export function passedOverIn(found: Found, solution: SolutionFolder, lab: string): string[] {
  const copies = found.files.filter(({ path }) => {
    const { name, number } = numberedName(posix.basename(path));
    const isBeside = path === prefixOf(solution) + posix.basename(path);
    return isBeside && number > 0 && name.toLowerCase() === 'index.ts';
  });
  return [...copies, ...programsIn(found, lab)].map(({ path }) => path);
}

/** Says that a hand-in has these files beside the graded solution; undefined if there are none. */
export function passedOverWarning(paths: readonly string[] = []): string | undefined {
  if (paths.length === 0) return undefined;
  return `the solution may be in ${paths.map(shownName).join(' or ')}, which is not graded`;
}
