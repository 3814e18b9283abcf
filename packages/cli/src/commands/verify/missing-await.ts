// In this process, a run is over before its promise settles, so a test without its `await` may pass. In the jail it cannot be graded.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import { InputError } from '../../errors.ts';

const RUNS = ['runFor', 'runUntil'];

/** A call that begins a statement. */
const STATEMENT = /(?<=[;{}]\s+)(?:void )?(\w+\.)?(\w+)\(/g;

/**
 * Reads the text of a lab's tests, so it misses a promise that is kept in a variable.
 *
 * @throws {InputError} for a statement that begins a run, or calls an async function of the tests, and does not wait
 */
export function expectAwaits({ name, dir }: Lab): void {
  const files = readdirSync(join(dir, 'tests'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts'))
    .map((file) => ({
      file,
      text: withoutComments(readFileSync(join(dir, 'tests', file), 'utf8')),
    }));
  const all = files.map(({ text }) => text).join('\n');
  const namesOf = (pattern: RegExp) => new Set([...all.matchAll(pattern)].map(([, one]) => one));
  const waiting = namesOf(/\basync function (\w+)/g);
  const others = namesOf(/(?:(?<!async )\bfunction|\bconst|\blet) (\w+)/g);
  for (const { file, text } of files) {
    for (const { 1: owner, 2: called = '', index } of text.matchAll(STATEMENT)) {
      const isAsync =
        owner === undefined ? waiting.has(called) && !others.has(called) : RUNS.includes(called);
      if (!isAsync || !endsAStatement(text, index)) continue;
      const line = text.slice(0, index).split('\n').length;
      throw new InputError(
        `${name}: tests/${file.replaceAll('\\', '/')}:${line} does not wait for ${called}.`,
        'Put await before the call. Without it, the test may pass here, and cannot be graded.',
      );
    }
  }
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
