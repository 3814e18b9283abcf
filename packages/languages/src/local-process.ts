import { spawn } from 'node:child_process';
import { closeSync, fstatSync, mkdtempSync, openSync, readSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makePipes } from '@netsplit/harness/pipes';
import { withImportAdvice } from './advice.ts';
import { ProgramFailed } from './program-failed.ts';
import type { ProgramProcess } from './program.ts';
import { Watchman } from './watchman.ts';

export interface ProcessOptions {
  /** As typed in a shell: `python3 node.py`. */
  readonly command: string;
  readonly cwd: string;
  /** How long a program may take to answer a line. Default 10 s. */
  readonly limitMs?: number | undefined;
}

export const LIMIT_MS = 10_000;

/** Some programs are compiled when they start. */
const START_MS = 60_000;

/** Lines of the program's error output that a failure shows. */
const MOST_ERROR_LINES = 12;

/** Starts a program with the user's own rights. @throws {ProgramFailed} on Windows */
export function startProcess({ command, cwd, limitMs = LIMIT_MS }: ProcessOptions): ProgramProcess {
  if (process.platform === 'win32') {
    throw new ProgramFailed(
      'Programs in other languages need Linux or macOS. On Windows, use WSL.',
    );
  }
  const { toChild, fromChild } = makePipes();
  const errors = openUnnamed();
  // `exec`: the shell becomes the program, so that ending the one ends the other.
  const child = spawn('/bin/sh', ['-c', `exec ${command}`], {
    cwd,
    stdio: [toChild.read, fromChild.write, errors],
    env: { ...process.env, ...SAME_EVERY_TIME },
  });
  for (const fd of [toChild.read, fromChild.write]) closeSync(fd);
  // Its end shows at the pipe.
  child.on('error', () => {});
  child.unref();
  const watchman = new Watchman(child.pid ?? 0);
  let nextLimitMs = Math.max(START_MS, limitMs);
  return {
    input: toChild.write,
    output: fromChild.read,
    beginWait: () => {
      watchman.begin(nextLimitMs);
      nextLimitMs = limitMs;
    },
    endWait: () => watchman.end(),
    whyEnded: (asked) => {
      const said = lastWords(endOf(errors));
      if (watchman.hasKilled) {
        return new ProgramFailed(`The program did not answer ${asked}, and was ended.`, {
          isHang: true,
          said,
        });
      }
      return new ProgramFailed(
        `The program (${command}) ended instead of answering ${asked}` +
          (said === ''
            ? '. It has to answer lines until its input ends.'
            : `:\n${withImportAdvice(said)}`),
      );
    },
    close: () => {
      watchman.dismiss();
      child.kill('SIGKILL');
      for (const fd of [toChild.write, fromChild.read, errors]) closeSync(fd);
    },
  };
}

/** The lines of an error output that say where the program was. Go prints them first, and then all of its threads. */
function lastWords(output: string): string {
  const lines = output.trimEnd().split('\n');
  const main = lines.findIndex((line) => line.startsWith('goroutine 1 '));
  if (main === -1) return lines.slice(-MOST_ERROR_LINES).join('\n');
  const reasons = lines.filter((line) => /^(panic|fatal error): /.test(line));
  const places = lines
    .slice(main)
    .flatMap((line) => /^\t(.*\.go:\d+)/.exec(line)?.[1] ?? [])
    .filter((place) => !/\/runtime\/|\/netsplit\.go:/.test(place));
  return [...reasons, ...places].slice(0, MOST_ERROR_LINES).join('\n');
}

/** Opens a temporary file and deletes its name: the file goes when it is closed, however this process ends. */
function openUnnamed(): number {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-program-'));
  try {
    return openSync(join(folder, 'stderr'), 'w+', 0o600);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** More of a file is not read. */
const MOST_END = 64 * 1024;

function endOf(fd: number): string {
  const { size } = fstatSync(fd);
  const end = Buffer.alloc(Math.min(size, MOST_END));
  readSync(fd, end, 0, end.length, size - end.length);
  return end.toString('utf8');
}

/** Python orders sets by a hash that differs in each process, unless it is told not to. */
const SAME_EVERY_TIME = { PYTHONHASHSEED: '0' };
