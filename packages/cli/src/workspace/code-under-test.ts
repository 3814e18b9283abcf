import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { CheckCache, Hosting, SourceFile, Subject } from '@netsplit/harness';
import { shellWord } from '@netsplit/harness/shell-word';
import type { Language } from '@netsplit/languages/language';
import { Option } from 'commander';
import { parseDuration } from '../terminal/duration.ts';
import { UsageError } from '../errors.ts';

/** A program in any language. Plain data, so that each thread can start it. */
export interface BinSource {
  /** As typed in a shell: `python3 node.py`. */
  readonly bin: string;
  /** The folder in which the command was typed. */
  readonly cwd: string;
  /** How long it may take for an answer. Default: 10 s. */
  readonly limitMs?: number | undefined;
}

/** The code that a command runs: a folder of the lab, or a program. */
export type CodeSource = 'src' | 'solution' | BinSource;

export const isProgram = (source: CodeSource): source is BinSource => typeof source === 'object';

/** Begins the name of a program's code in traces. */
export const PROGRAM = 'program:';

/** The option that names a program, as it is typed. */
export function binOption({ bin }: Pick<BinSource, 'bin'>): string {
  return `--bin ${shellWord(bin)}`;
}

export const binProgram = new Option(
  '--bin <command>',
  "run a program in any language instead: a starter’s folder, or 'python3 node.py'",
);
export const patience = new Option(
  '--patience <duration>',
  'how long the program may take for an answer (default 10s): 1h, to stop at breakpoints',
).argParser(parseDuration);

/** The source that options name. @throws {UsageError} if they name two */
export function codeSource(
  options: { readonly solution?: boolean; readonly bin?: string; readonly patience?: number },
  cwd: string,
): CodeSource {
  const { solution, bin, patience: limitMs } = options;
  if (bin === undefined) return solution === true ? 'solution' : 'src';
  if (solution === true) {
    throw new UsageError('--bin and --solution do not go together: each names the code to run.');
  }
  return { bin, cwd, limitMs };
}

/** The folder to watch for changes of the code: of a program, its own, or the one that has the first file named in the command. */
export function folderOf(lab: Lab, source: CodeSource): string {
  if (!isProgram(source)) return join(lab.dir, source);
  const { bin, cwd } = source;
  const named = resolve(cwd, bin);
  if (existsSync(named) && statSync(named).isDirectory()) return named;
  const file = bin
    .split(/\s+/)
    .map((word) => resolve(cwd, word))
    .find((path) => statSync(path, { throwIfNoEntry: false })?.isFile() === true);
  return file === undefined ? cwd : dirname(file);
}

/** Code that is ready to run. */
export interface CodeUnderTest {
  readonly subject: Subject;
  /** Makes its nodes, for experiments. */
  readonly hosting: Hosting;
  /** Absent for a program. */
  readonly files?: readonly SourceFile[];
  /** Whether its nodes can be copied. Without that, tests that try every run cannot use them. */
  readonly copies: boolean;
  /** The language of a program's library. */
  readonly language?: Language | undefined;
  /** The checks of its files, as plain data. */
  readonly checks?: CheckCache;
  close(): void;
}

/** Loads the student's code or the reference, or starts a program. Files whose check is in `checks` are not parsed again. */
export async function loadCode(
  labDir: string,
  source: CodeSource,
  checks: CheckCache = new Map(),
): Promise<CodeUnderTest> {
  if (!isProgram(source)) {
    const { loadSubject } = await import('@netsplit/harness');
    const subject = await loadSubject({ labDir, source, checks });
    return {
      subject,
      hosting: subject.code,
      files: subject.code.files,
      copies: true,
      checks,
      close: () => {},
    };
  }
  const [{ openProgram }, { contractOf, pictureOf }] = await Promise.all([
    import('@netsplit/languages'),
    import('@netsplit/harness/host'),
  ]);
  const [contract, picture] = await Promise.all([contractOf(labDir), pictureOf(labDir)]);
  const subject = openProgram({
    command: source.bin,
    cwd: source.cwd,
    contract,
    labDir,
    ...(source.limitMs !== undefined && { limitMs: source.limitMs, isOneProcess: true }),
  });
  const again = {
    ...subject,
    picture,
    name: `${PROGRAM}${source.bin}`,
    options: binOption(source),
  };
  return {
    subject: again,
    hosting: subject.hosting,
    copies: subject.copies,
    language: subject.language,
    close: () => subject.close(),
  };
}
