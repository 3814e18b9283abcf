import { relative } from 'node:path';
import { shownPath } from '../report/report-failure.ts';

/** The file that Node.js was given. */
export function ownFile(): string {
  return process.argv[1] ?? '';
}

/** The command that starts the program. */
export function ownCommand(): string {
  const file = ownFile();
  // Node.js runs TypeScript by itself, but resolves fewer imports than tsx.
  const isOfTsx = process.execArgv.some((word) => /(^|[=\\/])tsx([\\/]|$)/.test(word));
  return `${isOfTsx ? 'npx tsx' : 'node'} ${shownPath(relative(process.cwd(), file))}`;
}
