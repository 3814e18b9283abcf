import type { Command } from '../given.ts';

/** A key or a value in a sentence. An empty text would leave a gap. */
export function visible(text: string): string {
  return text === '' ? "''" : text;
}

/** A command in a sentence: `x ← 3`, `x ← x + 3` or `read x`. */
export function told(command: Command): string {
  const key = visible(command.key);
  if (command.kind === 'get') return `read ${key}`;
  const value = visible(command.value);
  return command.kind === 'put' ? `${key} ← ${value}` : `${key} ← ${key} + ${value}`;
}
