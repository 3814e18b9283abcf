// Requests in sentences.

import type { MasterRequest } from '../contract.ts';
import type { Command } from '../given.ts';

/** Quotes a text that is empty or has a space, so that a reader sees where it ends. */
const visible = (text: string): string => (/^\S+$/.test(text) ? text : `'${text}'`);

/** A command in a sentence: `x ← 3`, `x ← x + 3` or `get x`. */
export function told(command: Command): string {
  const key = visible(command.key);
  if (command.kind === 'get') return `get ${key}`;
  const value = visible(command.value);
  return command.kind === 'put' ? `${key} ← ${value}` : `${key} ← ${key} + ${value}`;
}

/** A request to a shard master in a sentence: `join g1 and g2`. */
export function toldRequest(request: MasterRequest): string {
  switch (request.kind) {
    case 'query':
      return request.number === null
        ? 'the latest configuration'
        : `configuration ${request.number}`;
    case 'move':
      return `move shard ${request.shard} to ${request.group}`;
    default:
      return `${request.kind} ${request.groups.join(' and ')}`;
  }
}
