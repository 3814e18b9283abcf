// Requests in sentences.

import type { MasterRequest } from '../contract.ts';
import type { Command } from '../given.ts';

/** A command in a sentence: `x ← 3`, `x ← x + 3` or `get x`. */
export function told({ key, ...command }: Command): string {
  if (command.kind === 'get') return `get ${key}`;
  return command.kind === 'put'
    ? `${key} ← ${command.value}`
    : `${key} ← ${key} + ${command.value}`;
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
