import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { runInNewContext } from 'node:vm';
import { SubjectError } from '@netsplit/harness';
import { parse } from '@netsplit/harness/host';
import type { Submission, SubmittedFile } from '../intake/intake.ts';
import { startOf } from '../own-program.ts';
import { isPlainSource } from './plain-source.ts';

const PROGRAM = fileURLToPath(new URL('./parser/main.ts', import.meta.url));
/** The largest honest submission takes a second, and a busy machine ten times that. */
const PARSE_MS = 30_000;
/** An ordinary file takes a hundredth of this. */
const QUICK_MS = 1000;
const HEAP_MIB = 1024;

/**
 * Parses code in a separate process first, if it has a {@link doubtfulFile}. So code that makes the parser hang or
 * crash does that there and not in this process.
 *
 * @throws {SubjectError} if it could not be read
 */
export async function expectParsable(
  { files }: Submission,
  stagedDir: string,
  labDir: string,
): Promise<void> {
  const suspicious = doubtfulFile(files);
  if (suspicious === undefined || (await parseInProcess(stagedDir, labDir)) === 'read') return;
  throw new SubjectError([
    {
      file: `src/${suspicious.path}`,
      what: 'cannot be parsed: it is nested too deep, or a parser of TypeScript does not finish it',
      cure: 'write it with shorter statements',
    },
  ]);
}

/** A file that may harm its parser. The scanner does not know TypeScript and can be misled, so a plain file must also parse quickly. */
export function doubtfulFile(files: readonly SubmittedFile[]): SubmittedFile | undefined {
  return files.find(({ text }) => !isPlainSource(text) || !parsesQuickly(text));
}

function parsesQuickly(text: string): boolean {
  try {
    runInNewContext('parse(text)', { parse, text }, { timeout: QUICK_MS });
    return true;
  } catch {
    return false;
  }
}

/** The result of parsing. */
type ParseResult =
  /** The parser returned, with or without errors. */
  | 'read'
  /** The process crashed. */
  | 'died'
  /** The time limit ended the process. */
  | 'endless';

/**
 * Parses the code of a lab in a separate process, and kills everything that the process started.
 *
 * @param limitMs wall-clock time
 */
export function parseInProcess(
  stagedDir: string,
  labDir: string,
  limitMs = PARSE_MS,
): Promise<ParseResult> {
  const { options, script, args } = startOf(PROGRAM);
  return new Promise((resolve, reject) => {
    const child = spawn(
      process.execPath,
      [`--max-old-space-size=${HEAP_MIB}`, ...options, script, ...args, stagedDir, labDir],
      // A process group, because the bundler starts a process of its own.
      { stdio: 'ignore', detached: true, env: { PATH: process.env['PATH'] } },
    );
    const stop = (): void => {
      try {
        if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
      } catch {
        // The group has ended.
      }
    };
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      stop();
    }, limitMs);
    child.once('error', reject);
    child.once('exit', (code) => {
      clearTimeout(timer);
      stop();
      resolve(code === 0 ? 'read' : isLate ? 'endless' : 'died');
    });
  });
}
