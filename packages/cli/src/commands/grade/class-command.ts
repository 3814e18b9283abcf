import { resolve } from 'node:path';
import { withoutPassword } from '@netsplit/grader/address';
import { shellWord } from '@netsplit/harness/shell-word';
import type { Context } from '../../command.ts';
import type { PlaceOptions } from './chosen-class.ts';

/**
 * Returns a command about the same class, for the user to copy: `npx netsplit grade report --out results`.
 */
export function classCommand(
  command: string,
  { out, database, round }: PlaceOptions,
  { desk }: Pick<Context, 'desk'>,
): string {
  const options = [
    ['--out', out === undefined ? undefined : desk.shown(resolve(desk.cwd, out))],
    // A password does not belong on a screen.
    ['--database', database && withoutPassword(database)],
    ['--round', round],
  ].flatMap(([name = '', value]) => (value === undefined ? [] : [name, shellWord(value)]));
  return ['npx netsplit grade', command, ...options].join(' ');
}
