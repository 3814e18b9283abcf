import { spawnSync } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { withCompilerAdvice } from './advice.ts';
import { isSourceOf, type Language, languageOf, LANGUAGES } from './language.ts';
import type { ProcessOptions } from './local-process.ts';
import { ProgramFailed } from './program-failed.ts';

/** The language and the sorted source files of a program's folder. @throws {ProgramFailed} if it has no program */
export function programIn(folder: string): {
  readonly language: Language;
  readonly paths: readonly string[];
} {
  const language = isFolder(folder) ? languageOf(readdirSync(folder)) : undefined;
  if (language === undefined) {
    throw new ProgramFailed(`${folder} is no folder with node.py, node.go or node.rs.`);
  }
  const all = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return {
    language,
    paths: all.filter((path) => isSourceOf(language, path) && !isFolder(join(folder, path))).sort(),
  };
}

/** A hash of the sources in a program's folder. @throws {ProgramFailed} if it has no program */
export function hashOfProgram(folder: string): string {
  const hash = createHash('sha256');
  for (const path of programIn(folder).paths)
    hash.update(JSON.stringify([path, readFileSync(join(folder, path), 'utf8')]));
  return hash.digest('hex');
}

/**
 * Returns the shell command that starts a program. If `command` names a folder, its sources are hashed, and compiled if they
 * have changed.
 *
 * @throws {ProgramFailed} with the compiler's messages
 */
export function runnable(
  { command, cwd }: ProcessOptions,
  isDebugged = false,
): {
  readonly command: string;
  readonly codeHash?: string;
} {
  const folder = resolve(cwd, command);
  if (!isFolder(folder)) return { command };
  const { language } = programIn(folder);
  const codeHash = hashOfProgram(folder);
  const { tool, main, title, compile } = LANGUAGES[language];
  // -S leaves out installed packages, as the grader does. A debugger may be such a package.
  if (compile === undefined)
    return {
      command: `${tool} ${isDebugged ? '-B' : '-S -B'} ${quoted(join(folder, main))}`,
      codeHash,
    };

  const builds = join(folder, '.netsplit', 'builds');
  const executable = join(builds, `node-${codeHash.slice(0, 16)}`);
  if (!existsSync(executable)) {
    mkdirSync(builds, { recursive: true });
    // Another command may build at the same time, and must not start half a file.
    const unfinished = join(builds, randomUUID());
    const { error, status, stderr } = spawnSync(tool, compile(unfinished), {
      cwd: folder,
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
    if (error !== undefined)
      throw new ProgramFailed(
        `${tool} could not be started. Install ${title}, and put ${tool} on the PATH.`,
      );
    if (status !== 0)
      throw new ProgramFailed(
        `${command} does not compile:\n${withCompilerAdvice(stderr.trimEnd())}`,
      );
    renameSync(unfinished, executable);
    for (const name of readdirSync(builds)) {
      if (name.startsWith('node-') && !executable.endsWith(name))
        rmSync(join(builds, name), { force: true });
    }
  }
  return { command: quoted(executable), codeHash };
}

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;
