// In this process, a run is over before its promise settles, so a test without its `await` may pass. In the jail it cannot be graded.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import { InputError } from '../errors.ts';
import type { Terminal } from '../terminal/terminal.ts';

const RUNS = ['runFor', 'runUntil'];

/** A call that begins a statement. */
const STATEMENT = /(?<=[;{}]\s+)(?:void )?(\w+\.)?(\w+)\(/g;

const PUT_AWAIT =
  'Put await before the call. Without it, the test may pass here, and cannot be graded.';

/** @throws {InputError} if a test of the lab lacks an `await` */
export function expectAwaits({ name, dir }: Lab): void {
  const lack = missingAwait(join(dir, 'tests'));
  if (lack !== undefined) throw new InputError(`${name}: tests/${lack.sentence}`, PUT_AWAIT);
}

/**
 * Looks at hidden tests before a round is stored with them. In the jail, the error of such a test names no test.
 *
 * @throws {InputError} for a run without its `await` in the jail. Other calls get a warning, because the folder may hold other scripts
 */
export function checkHiddenAwaits(hidden: string, isJailed: boolean, terminal: Terminal): void {
  const lack = missingAwait(hidden);
  if (lack === undefined) return;
  const sentence = `In the hidden tests, ${lack.sentence}`;
  if (isJailed && RUNS.includes(lack.called)) throw new InputError(sentence, PUT_AWAIT);
  terminal.aside(terminal.asideColours.yellow(`${sentence} ${PUT_AWAIT}`));
}

/**
 * Names the first statement in a folder that begins a run, or calls an async function of the tests, and does not wait. It reads the
 * text of the files, so it misses a promise that is kept in a variable.
 */
function missingAwait(
  folder: string,
): { readonly sentence: string; readonly called: string } | undefined {
  const files = globSync('**/*.ts', { cwd: folder, exclude: ['**/node_modules', '**/*.test.ts'] })
    .toSorted()
    .map((file) => ({ file, text: withoutComments(readFileSync(join(folder, file), 'utf8')) }));
  const all = files.map(({ text }) => text).join('\n');
  const namesOf = (pattern: RegExp) => new Set([...all.matchAll(pattern)].map(([, one]) => one));
  const waiting = namesOf(/\b(?:async function |const (?=\w+ = async\b))(\w+)/g);
  const others = namesOf(/(?:(?<!async )\bfunction|\bconst(?! \w+ = async\b)|\blet) (\w+)/g);
  for (const { file, text } of files) {
    for (const { 1: owner, 2: called = '', index } of text.matchAll(STATEMENT)) {
      const isAsync =
        owner === undefined ? waiting.has(called) && !others.has(called) : RUNS.includes(called);
      if (!isAsync || !endsAStatement(text, index)) continue;
      const line = text.slice(0, index).split('\n').length;
      return {
        sentence: `${file.replaceAll('\\', '/')}:${line} does not wait for ${called}.`,
        called,
      };
    }
  }
  return undefined;
}

/** Keeps the lines, so that their numbers stay. */
function withoutComments(text: string): string {
  return text.replaceAll(/\/\*[^]*?\*\/|(?<![:'"`])\/\/.*/g, (comment) =>
    comment.replaceAll(/[^\n]/g, ''),
  );
}

/** Whether a `;` follows the call that begins here. A declaration or a chain of promises goes on. */
function endsAStatement(text: string, start: number): boolean {
  let depth = 0;
  for (let at = text.indexOf('(', start); at < text.length; at++) {
    if (text[at] === '(') depth += 1;
    if (text[at] === ')' && --depth === 0) return text[at + 1] === ';';
  }
  return false;
}
