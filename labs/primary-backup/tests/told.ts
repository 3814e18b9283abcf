import type { Command } from '../given.ts';

/** A command in a sentence: `x ← 3`, `x ← x + 3` or `read x`. */
export function told({ key, ...command }: Command): string {
  if (command.kind === 'get') return `read ${key}`;
  return command.kind === 'put'
    ? `${key} ← ${command.value}`
    : `${key} ← ${key} + ${command.value}`;
}
