// In this process, a run is over before its promise settles, so a test without its `await` may pass. In the jail it cannot be graded.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import { InputError } from '../errors.ts';
import type { Terminal } from '../terminal/terminal.ts';

const RUNS: ReadonlySet<string> = new Set(['runFor', 'runUntil']);

const CALL_WITHOUT_AWAIT = /\b(?<!(?:await|return|function) [\w.]*)(\w+)\s*[(<]/g;

const COMMENT = /\/\*[^]*?\*\/|(?<![:'"`])\/\/.*/g;

const PUT_AWAIT =
  'Put await before the call. Without it, the test may pass here, and cannot be graded.';

/** @throws {InputError} if a test of the lab lacks an `await` */
export async function expectAwaits({ name, dir }: Lab): Promise<void> {
  const lack = await missingAwait(join(dir, 'tests'));
  if (lack !== undefined) throw new InputError(`${name}: tests/${lack.sentence}`, PUT_AWAIT);
}

/**
 * Looks at hidden tests before a round is stored with them. In the jail, the error of such a test names no test.
 *
 * @throws {InputError} for a run without its `await` in the jail. Other calls get a warning, because the folder may hold other scripts
 */
export async function checkHiddenAwaits(
  hidden: string,
  isJailed: boolean,
  terminal: Terminal,
): Promise<void> {
  const lack = await missingAwait(hidden);
  if (lack === undefined) return;
  const sentence = `In the hidden tests, ${lack.sentence}`;
  if (isJailed && lack.isRun) throw new InputError(sentence, PUT_AWAIT);
  terminal.aside(terminal.asideColours.yellow(`${sentence} ${PUT_AWAIT}`));
}

/** Names the first statement in a folder that begins a run, or calls an async function of the tests, and does not wait. It misses a promise that is kept in a variable. */
async function missingAwait(
  folder: string,
): Promise<{ readonly sentence: string; readonly isRun: boolean } | undefined> {
  const { droppedCalls } = await import('@netsplit/harness/host');
  const files = globSync('**/*.ts', { cwd: folder, exclude: ['**/node_modules', '**/*.test.ts'] })
    .toSorted()
    .map((file) => ({ file, text: readFileSync(join(folder, file), 'utf8') }));
  const waiting = asyncFunctionsIn(files.map(({ text }) => text));
  for (const { file, text } of files) {
    // Parsing all tests of a large lab takes seconds.
    const mayLack = text
      .matchAll(CALL_WITHOUT_AWAIT)
      .some(([, name = '']) => RUNS.has(name) || waiting.has(name));
    if (!mayLack) continue;
    const call = droppedCalls(text).find(({ name, isMethod }) =>
      (isMethod ? RUNS : waiting).has(name),
    );
    if (call === undefined) continue;
    return {
      sentence: `${file.replaceAll('\\', '/')}:${call.line} does not wait for ${call.name}.`,
      isRun: call.isMethod,
    };
  }
  return undefined;
}

/** The names that are declared as async functions, and as nothing else. */
function asyncFunctionsIn(texts: readonly string[]): ReadonlySet<string | undefined> {
  const text = texts.map((one) => one.replaceAll(COMMENT, '')).join('\n');
  const namesOf = (pattern: RegExp) => new Set(text.matchAll(pattern).map(([, name]) => name));
  return namesOf(/\b(?:async function |const (?=\w+ = async\b))(\w+)/g).difference(
    namesOf(/(?:(?<!async )\bfunction|\bconst(?! \w+ = async\b)|\blet) (\w+)/g),
  );
}
