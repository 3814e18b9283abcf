import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';

/** How Node starts a program of the grader. */
export interface ProgramStart {
  readonly options: readonly string[];
  readonly script: string;
  readonly args: readonly string[];
}

/** The command has a launcher that finds a program in its bundle, which loads faster than the sources. */
export function startOf(program: string): ProgramStart {
  const launcher = process.env['NETSPLIT_LAUNCHER'];
  if (launcher !== undefined) return { options: [], script: launcher, args: [program] };
  const loader = createRequire(import.meta.url).resolve('@netsplit/harness/register');
  return { options: ['--import', pathToFileURL(loader).href], script: program, args: [] };
}
