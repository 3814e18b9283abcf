// An option without effect must not pass for one with it.
import type { Terminal } from './terminal.ts';

/** Warns of those of `names` that were given. */
export function warnOfUnused(
  options: object,
  names: readonly string[],
  why: string,
  terminal: Terminal,
): void {
  const given = names.filter((name) => Reflect.get(options, name) !== undefined);
  if (given.length === 0) return;
  const typed = given.map((name) => `--${name.replace(/[A-Z]/g, '-$&').toLowerCase()}`).join(', ');
  terminal.aside(terminal.asideColours.yellow(`Without effect: ${typed}. ${why}`));
}
