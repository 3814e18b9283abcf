// Creates commands, and writes them in the paper's notation.

import type { Command, Request } from '../contract.ts';
import type { AppendEntries } from '../given.ts';

/** Writes a value: `put('x', 3)` is the paper's `x ← 3`. */
export function put(key: string, value: string | number): Command {
  return { kind: 'put', key, value: String(value) };
}

/** Adds text at the end of a value. The result shows all earlier writes in their order. */
export function append(key: string, value: string | number): Command {
  return { kind: 'append', key, value: String(value) };
}

/** Reads a value through the log. */
export function get(key: string): Command {
  return { kind: 'get', key };
}

/** Quotes a text that would leave a gap in a sentence, or would look like a quoted text or a part of the notation. */
function visible(text: string): string {
  return /^$|^'| [←+] /.test(text) ? `'${text}'` : text;
}

/** Returns a command in the paper's notation: `x ← 3`. Equal commands have equal texts. */
export function told(command: Command): string {
  const key = visible(command.key);
  switch (command.kind) {
    case 'put':
      return `${key} ← ${visible(command.value)}`;
    case 'append':
      return `${key} ← ${key} + ${visible(command.value)}`;
    case 'get':
      return `get ${key}`;
  }
}

/**
 * The command in a request; undefined if there is none. A read counts as a get, though it leaves no entry in the log.
 */
export function commandOf(request: Request): Command | undefined {
  switch (request.kind) {
    case 'put':
    case 'append':
    case 'get':
      return request;
    case 'propose':
      return request.command;
    case 'read':
      return { kind: 'get', key: request.key };
    default:
      return undefined;
  }
}

/** Returns true if an AppendEntries has an entry with this command. */
export function carries({ entries }: AppendEntries, command: Command): boolean {
  return entries.some((entry) => entry.kind === 'command' && told(entry.command) === told(command));
}
