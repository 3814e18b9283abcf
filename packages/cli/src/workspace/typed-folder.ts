import { existsSync } from 'node:fs';
import { dirname, sep } from 'node:path';

/**
 * Makes the folder in which the command was typed the current one, and returns it. Each lab is a workspace of npm, so
 * `npx` in its `src` runs the command one folder higher.
 */
export function returnToTypedFolder(): string {
  const { INIT_CWD: typed = '', npm_command: command, npm_package_json: manifest } = process.env;
  const here = process.cwd();
  const isMoved = command === 'exec' && manifest !== undefined && dirname(manifest) === here;
  if (isMoved && typed.startsWith(here + sep) && existsSync(typed)) process.chdir(typed);
  return process.cwd();
}
