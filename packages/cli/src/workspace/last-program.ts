// A student who writes in another language names the program to `test`. Other commands find it here.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import type { Lab, Progress, TestProgress } from '@netsplit/course';
import { type Language, languageOf } from '@netsplit/languages/language';
import { type BinSource, type CodeSource, isProgram } from './code-under-test.ts';
import { type Desk, homeOf } from './desk.ts';

/** A folder that holds a program. */
export interface ProgramFolder {
  readonly folder: string;
  readonly language: Language;
}

/** The folder of a program as the progress keeps it. Undefined for a command, which is never run unless it is typed. */
export function keptFolderOf(lab: Lab, source: CodeSource): string | undefined {
  if (!isProgram(source)) return undefined;
  const found = programAt(resolve(source.cwd, source.bin));
  return found && (relative(homeOf(lab), found.folder) || '.');
}

export function latestResult(lab: Lab, progress: Progress): TestProgress | undefined {
  return Object.values(progress.labs[lab.name]?.tests ?? {})
    .toSorted((one, other) => Date.parse(one.at) - Date.parse(other.at))
    .at(-1);
}

/** The program that a lab's latest test ran on, if its folder is still there. */
export function lastProgram(lab: Lab, progress: Progress): ProgramFolder | undefined {
  const kept = latestResult(lab, progress)?.program;
  return kept === undefined ? undefined : programAt(resolve(homeOf(lab), kept));
}

/** The code that a student works on. Undefined for a command of a shell, which runs only when it is typed. */
export function lastSource(lab: Lab, desk: Desk): CodeSource | undefined {
  const progress = desk.progressOf(lab).read();
  const latest = latestResult(lab, progress);
  if (latest?.isOfSrc === false && latest.program === undefined) return undefined;
  const program = lastProgram(lab, progress);
  return program === undefined ? 'src' : sourceOf(program, desk.cwd);
}

/** A program as a user in `cwd` would name it. */
export function sourceOf({ folder }: ProgramFolder, cwd: string): BinSource {
  // In a sentence, dots alone would read as an ellipsis.
  return { bin: (relative(cwd, folder) || '.').replace(/\.$/, './'), cwd };
}

function programAt(folder: string): ProgramFolder | undefined {
  if (!existsSync(folder) || !statSync(folder).isDirectory()) return undefined;
  const language = languageOf(readdirSync(folder));
  return language && { folder, language };
}
