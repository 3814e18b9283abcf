import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, extname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { shownName } from './files.ts';

/** A type error in a line of the student's code. */
export interface TypeProblem {
  /** Relative to the lab's folder. */
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** `TS2322` */
  readonly code: string;
  readonly message: string;
}

export type TypeCheck =
  | { readonly kind: 'checked'; readonly problems: readonly TypeProblem[] }
  /** The types could not be checked. The code can run anyway. */
  | { readonly kind: 'unavailable'; readonly why: string };

export interface TypeCheckOptions {
  /** Aborts the check, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  readonly timeoutMs?: number;
  /**
   * A folder that may keep the compiler's options from one check to the next. Without it they go to a temporary folder, which
   * stays when Ctrl-C ends the process: a signal handler would have to wait for the test that is running.
   */
  readonly keepIn?: string;
  /** URL or path of the module from which TypeScript is resolved. */
  readonly from?: string;
}

const run = promisify(execFile);
/** A check takes a second of processor time. On a busy machine that was more than 20 s, and type errors stayed untold. */
const BUSY_MS = 120_000;
const here = import.meta.url;
const require = createRequire(here);

/**
 * Checks the types of a folder of a lab (`src`, `solution`) with the native TypeScript compiler, in a
 * process of its own: 0.2 to 0.3 s. Reports only problems in that folder, because the rest is not the
 * student's.
 */
export async function typeCheck(
  labDir: string,
  source: string,
  options: TypeCheckOptions = {},
): Promise<TypeCheck> {
  const { signal, timeoutMs = BUSY_MS, keepIn, from = here } = options;
  const compiler = findTypeChecker(from);
  if (compiler === undefined) return unavailable('TypeScript is not installed: run `npm ci`');
  const config = JSON.stringify(configFor(resolve(labDir), source));
  const kept = keepIn === undefined ? undefined : await keptIn(keepIn, config);
  const folder = kept ?? (await mkdtemp(join(tmpdir(), 'netsplit-types-')));
  try {
    const project = join(folder, 'tsconfig.json');
    if (kept === undefined) await writeFile(project, config);
    const { stdout } = await run(compiler, ['--project', project, '--pretty', 'false'], {
      // Output names files relative to it.
      cwd: labDir,
      signal,
      timeout: timeoutMs,
      maxBuffer: 16 * 1024 * 1024,
    });
    return readOutput(stdout, labDir, source);
  } catch (error) {
    signal?.throwIfAborted();
    const { killed, stdout, message } = error as Error & { killed?: boolean; stdout?: string };
    if (killed === true) return unavailable(`the type check took more than ${timeoutMs} ms`);
    if (stdout === undefined) return unavailable(`the type checker did not start: ${message}`);
    return readOutput(stdout, labDir, source);
  } finally {
    if (kept === undefined) await rm(folder, { recursive: true, force: true });
  }
}

/** Writes the options into a folder, unless they are there already, and returns the folder; undefined if that fails. */
async function keptIn(folder: string, config: string): Promise<string | undefined> {
  const file = join(folder, 'tsconfig.json');
  try {
    // Do not write an equal file again: another check of the same lab may be reading it.
    if ((await readFile(file, 'utf8').catch(() => undefined)) !== config) {
      await mkdir(folder, { recursive: true });
      await writeFile(file, config);
    }
    return folder;
  } catch {
    return undefined;
  }
}

/**
 * The compiler's program, if TypeScript is installed. The native program itself: its wrapper in JavaScript
 * takes 50 ms, and outlives being stopped.
 */
export function findTypeChecker(from: string = here): string | undefined {
  try {
    const typescript = createRequire(from).resolve('typescript/package.json');
    const native = `@typescript/typescript-${process.platform}-${process.arch}/package.json`;
    const folder = join(dirname(createRequire(typescript).resolve(native)), 'lib');
    const program = join(folder, process.platform === 'win32' ? 'tsc.exe' : 'tsc');
    return existsSync(program) ? program : undefined;
  } catch {
    return undefined;
  }
}

interface CompilerConfig {
  readonly extends?: string;
  readonly include: readonly string[];
  readonly exclude: readonly string[];
  readonly compilerOptions: Readonly<Record<string, unknown>>;
}

/** Extends the lab's own options, if there are any, so that an editor reports the same. */
export function configFor(labDir: string, source: string): CompilerConfig {
  const labConfig = join(labDir, 'tsconfig.json');
  const typeRoot = typesFolder();
  const nodeLibrary = typesOf(require.resolve('@netsplit/simulator/node'));
  return {
    ...(existsSync(labConfig) ? { extends: labConfig } : {}),
    include: [`${join(labDir, source)}/**/*.ts`],
    exclude: [],
    compilerOptions: {
      ...(existsSync(labConfig) ? {} : OPTIONS),
      ...(typeRoot === undefined ? { types: [] } : { typeRoots: [typeRoot] }),
      noEmit: true,
      incremental: false,
      paths: {
        '@netsplit/simulator/node': [nodeLibrary],
        'netsplit/node': [nodeLibrary],
        // For the lab's contract, which needs no more of the harness: all of it takes 0.7 s to check.
        '@netsplit/harness': [
          typesOf(fileURLToPath(new URL(`../contract/contract${extname(here)}`, here))),
        ],
      },
    },
  };
}

/** The file with the types of a module. In the package that people install, modules are compiled. */
const typesOf = (path: string): string => path.replace(/\.js$/, '.d.ts');

const OPTIONS = {
  target: 'ES2025',
  // Node.js 26 has these parts of ES2026.
  lib: [
    'ES2025',
    'ES2026.Collection',
    'ES2026.Error',
    'ES2026.Iterator',
    'ES2026.JSON',
    'ES2026.TypedArrays',
  ],
  types: ['node'],
  module: 'NodeNext',
  moduleResolution: 'NodeNext',
  strict: true,
  noUncheckedIndexedAccess: true,
  allowImportingTsExtensions: true,
  skipLibCheck: true,
};

/** The folder of `@types/node`, for the type of `console`. The generated config is outside of any node_modules. */
function typesFolder(): string | undefined {
  try {
    return dirname(dirname(require.resolve('@types/node/package.json')));
  } catch {
    return undefined;
  }
}

/** `src/index.ts(12,5): error TS2322: …`; further lines of a message are indented. */
const PROBLEM = /^(.+)\((\d+),(\d+)\): error (TS\d+): (.*)$/;

function readOutput(output: string, labDir: string, source: string): TypeCheck {
  const problems: { file: string; line: number; column: number; code: string; message: string }[] =
    [];
  let last: { message: string } | undefined;
  for (const text of output.split(/\r?\n/)) {
    if (text.startsWith('error TS')) return unavailable(text);
    const [, path, line, column, code = '', message = ''] = PROBLEM.exec(text) ?? [];
    if (path !== undefined) {
      const file = shownName(labDir, resolve(labDir, path));
      const problem = {
        file,
        line: Number(line),
        column: Number(column),
        code,
        message: withoutLibraryAdvice(message),
      };
      last = problem;
      if (file.startsWith(`${source.split(sep).join('/')}/`)) problems.push(problem);
    } else if (last !== undefined && text.startsWith('  ')) {
      last.message += `\n${text}`;
    }
  }
  return { kind: 'checked', problems };
}

/** The compiler advises a newer library. Code with it may pass on this machine, and fail in a grader with Node.js 26. */
function withoutLibraryAdvice(message: string): string {
  return message.replace(
    /Do you need to change your target library\? Try changing the 'lib' compiler option to 'es(next|202[6-9]|20[3-9]\d)'.*/,
    'Node.js 26 lacks it, and your code may be graded there: write it another way.',
  );
}

function unavailable(why: string): TypeCheck {
  return { kind: 'unavailable', why };
}
