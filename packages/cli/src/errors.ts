import { fileURLToPath } from 'node:url';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ExitCode } from './exit-code.ts';
import { OWN_PACKAGE } from './workspace/own-course.ts';

/** An error with advice for the user. */
abstract class ErrorWithHint extends Error {
  readonly hint: string | undefined;

  constructor(message: string, hint?: string) {
    super(message);
    this.hint = hint;
  }
}

/** The command was called wrongly; `hint` says what to type instead. */
export class UsageError extends ErrorWithHint {
  override readonly name = 'UsageError';
}

/** A file, a lab or code that cannot be used as it is; `hint` says what to do. */
export class InputError extends ErrorWithHint {
  override readonly name = 'InputError';
}

/** This machine cannot do what was asked of it; `hint` says what to do. */
export class MachineError extends ErrorWithHint {
  override readonly name = 'MachineError';
}

/** An error as it is printed, in words and by `--json`. */
export interface Trouble {
  readonly kind: 'usage' | 'input' | 'code' | 'machine' | 'bug';
  readonly message: string;
  readonly hint?: string;
  readonly exitCode: ExitCode;
}

/**
 * Turns any error into a message for the user. It compares names, not classes: packages are loaded only when
 * a command needs them, and an error must not load them.
 */
export function troubleOf(error: unknown): Trouble {
  if (!(error instanceof Error)) return bug(String(error));
  const hint = 'hint' in error && typeof error.hint === 'string' ? error.hint : undefined;
  switch (error.name) {
    case 'UsageError':
      return { kind: 'usage', message: error.message, hint, exitCode: ExitCode.usage };
    case 'InputError':
    case 'HandoutRefused':
    case 'RunRefused':
    case 'PortTaken':
    case 'TraceMissing':
    case 'TraceUnreadable':
    case 'EmptyWindow':
    case 'WindowTooLong':
    case 'CourseFileError':
      return { kind: 'input', message: error.message, hint, exitCode: ExitCode.badInput };
    case 'MachineError':
    case 'DatabaseUnavailable':
      return { kind: 'machine', message: error.message, hint, exitCode: ExitCode.machine };
    case 'ProgramFailed':
    case 'SubjectError':
      return { kind: 'code', message: error.message, hint, exitCode: ExitCode.badInput };
    case 'Violated':
      // A test turns each failure of a run into its verdict, unless it did not wait for that run.
      return {
        kind: 'input',
        message: `A run failed, and its test did not notice: ${error.message}`,
        hint: 'A runUntil or runFor in the lab’s tests probably lacks its await. That test’s verdict means nothing.',
        exitCode: ExitCode.badInput,
      };
    case 'PlotFailed':
      return { kind: 'code', message: error.message, hint, exitCode: ExitCode.failures };
    default:
      return machineTrouble(error) ?? bug(error.message);
  }
}

function bug(message: string): Trouble {
  return {
    kind: 'bug',
    message: `Something went wrong in Netsplit itself: ${message}`,
    hint: 'Run it again with --debug to see where, and please report it with what that prints.',
    exitCode: ExitCode.machine,
  };
}

const MACHINE: Readonly<Record<string, readonly [what: string, todo: string]>> = {
  ENOSPC: [
    'The disk is full',
    'Free some space and run this again; what was saved before is still there.',
  ],
  EDQUOT: [
    'Your disk quota is used up',
    'Free some space and run this again; what was saved before is still there.',
  ],
  EACCES: [
    'There is no permission',
    'Give yourself the right to it (was it made with sudo?), then run this again.',
  ],
  EPERM: [
    'It is not permitted',
    'Close what else uses the file, or give yourself the right to it.',
  ],
  EROFS: ['The disk may only be read', 'Copy the course to a disk that you can write on.'],
  EISDIR: ['It is a folder, not a file', 'Name a file.'],
  EEXIST: [
    'There is a file where a folder should be',
    'Move the file away, or choose another place.',
  ],
  ENOTDIR: [
    'There is a file where a folder should be',
    'Move the file away, or choose another place.',
  ],
  EMFILE: [
    'Too many files are open on this machine',
    'Close other programs, or raise the limit: ulimit -n 4096.',
  ],
  EADDRINUSE: [
    'The port is taken',
    'Choose another with --port, or leave --port out to get a free one.',
  ],
};

function machineTrouble(error: Error): Trouble | undefined {
  const code = 'code' in error && typeof error.code === 'string' ? error.code : '';
  const url = 'url' in error ? String(error.url) : '';
  if (
    code === 'ERR_MODULE_NOT_FOUND' &&
    url.startsWith('file:') &&
    !url.includes('/node_modules/')
  ) {
    return {
      kind: 'machine',
      message: `A file that this command imports is missing: ${fileURLToPath(url)}`,
      hint: 'Restore the file, or correct its import. In a clone, git status shows deleted files.',
      exitCode: ExitCode.machine,
    };
  }
  if (code === 'ERR_MODULE_NOT_FOUND') {
    if (OWN_PACKAGE !== undefined) return missingPackages(error, OWN_PACKAGE);
    return {
      kind: 'machine',
      message: error.message,
      hint: 'If you wrote that import, correct it. Else remove the folder node_modules, then run: npm start',
      exitCode: ExitCode.machine,
    };
  }
  const known = MACHINE[code];
  if (known === undefined) return undefined;
  const path = 'path' in error && typeof error.path === 'string' ? `: ${error.path}` : '';
  return {
    kind: 'machine',
    message: `${known[0]} (${code})${path}.`,
    hint: known[1],
    exitCode: ExitCode.machine,
  };
}

/** Names what an import did not find. The packages that only graders need are not installed with netsplit, and are named together. */
function missingPackages({ message }: Error, folder: string): Trouble {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
    peerDependencies?: Readonly<Record<string, string>>;
  };
  const { vitest: _, ...optional } = manifest.peerDependencies ?? {};
  if (!Object.keys(optional).some((name) => message.includes(`'${name}'`))) {
    return {
      kind: 'machine',
      message,
      hint: 'Correct that import, or install what it names. If the import is one of Netsplit itself, run: npm ci',
      exitCode: ExitCode.machine,
    };
  }
  const wanted = Object.entries(optional).map(([name, range]) => `${name}@${range.slice(1)}`);
  return {
    kind: 'machine',
    message: 'This command needs packages that are not installed with the others.',
    hint: `Type once: npm install ${wanted.join(' ')}`,
    exitCode: ExitCode.machine,
  };
}
