import { spawn } from 'node:child_process';
import { closeSync } from 'node:fs';
import { makePipes } from '@netsplit/harness/pipes';
import { withErrorAdvice } from './advice.ts';
import { ErrorOutput } from './error-output.ts';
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

/** Starts a program with the user's own rights. @throws {ProgramFailed} on Windows */
export function startProcess({ command, cwd, limitMs = LIMIT_MS }: ProcessOptions): ProgramProcess {
  if (process.platform === 'win32') {
    throw new ProgramFailed(
      'Programs in other languages need Linux or macOS. On Windows, use WSL.',
    );
  }
  const { toChild, fromChild } = makePipes();
  const errors = new ErrorOutput();
  // `exec`: the shell becomes the program, so that ending the one ends the other.
  const child = spawn('/bin/sh', ['-c', `exec ${command}`], {
    cwd,
    stdio: [toChild.read, fromChild.write, errors.fd],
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
    takePrinted: () => errors.takeLines(),
    whyEnded: (asked) => {
      const said = errors.lastWords();
      if (watchman.hasKilled) {
        return new ProgramFailed(`The program did not answer ${asked}, and was ended.`, {
          isHang: true,
          said,
        });
      }
      return new ProgramFailed(
        `The program (${command}) ended instead of answering ${asked}` +
          (said === ''
            ? '. It has to answer lines until its input ends. With a library of Netsplit, call its function run last, and do not exit in a handler.'
            : `:\n${withErrorAdvice(said)}`),
      );
    },
    close: () => {
      watchman.dismiss();
      child.kill('SIGKILL');
      for (const fd of [toChild.write, fromChild.read]) closeSync(fd);
      errors.close();
    },
  };
}

/** Python orders sets by a hash that differs in each process, unless it is told not to. */
const SAME_EVERY_TIME = { PYTHONHASHSEED: '0' };
