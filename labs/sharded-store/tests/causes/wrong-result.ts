// Reads from a wrong result how it came about.

import type { Operation } from '@netsplit/harness';
import type { Done, ShardedStore } from '../../contract.ts';
import type { Command } from '../../given.ts';
import { told } from '../told.ts';

/** A command with its client. */
export type Commanded = Operation<ShardedStore> & {
  readonly request: Command;
  readonly response?: Done;
};

const STORED =
  'Store the result when a command is performed, and answer a retry with it: the key may have changed since.';
const NUMBERED =
  'Give each command of a client a new number, whatever its shard. A server answers with the number in the entry, and the client accepts only the number of its present command.';

/** Advice if the result of `culprit` shows its own cause. */
export function adviceOnResult(
  culprit: Commanded,
  commands: readonly Commanded[],
): string | undefined {
  return ofItsParts(culprit, commands) ?? ofWrite(culprit, commands);
}

/** Advice if a write has the result of another command, or a result without its own value at the end. */
function ofWrite(culprit: Commanded, commands: readonly Commanded[]): string | undefined {
  const { node, request, response } = culprit;
  if (request.kind === 'get' || typeof response?.result !== 'string') return undefined;
  const isOwn = response.result.endsWith(request.value);
  const previous = commands
    .slice(0, commands.indexOf(culprit))
    .findLast((one) => one.node === node);
  if (previous?.response?.result === response.result) {
    const lost = isOwn ? ' If all of that holds, an earlier write was lost.' : '';
    return `${node} gave the same result for its previous command, ${told(previous.request)}. A copy of that command, of its entry or of its answer may come late. ${NUMBERED}${lost}`;
  }
  if (!isOwn)
    return `The result of a write ends with its own value. ${STORED} The client accepts only an answer with the number of its command.`;
  const writes = commands.filter(
    (one) => one.request.key === request.key && one.request.kind !== 'get',
  );
  const hasTwin = writes.some((one) => one !== culprit && one.response?.result === response.result);
  return hasTwin && writes.every((one) => one.request.kind === 'append')
    ? `Two appends have the same result. ${STORED} If you do, one append is missing from the data: it was lost, or taken for a copy.`
    : undefined;
}

/** Advice if a result has a value too often, or belongs to another key. */
function ofItsParts(culprit: Commanded, commands: readonly Commanded[]): string | undefined {
  const { request, response, answeredAtMs = Infinity } = culprit;
  const result = response?.result;
  if (typeof result !== 'string' || result === '') return undefined;
  const before = commands.filter(({ invokedAtMs }) => invokedAtMs <= answeredAtMs);
  const values = before.flatMap(({ request: write }) =>
    write.kind !== 'get' && write.key === request.key && write.value !== '' ? [write.value] : [],
  );
  const parts = partsOf(result, values);
  if (parts === undefined) return ofOtherKey(culprit, before, values);
  const count = (list: readonly string[], value: string): number =>
    list.filter((one) => one === value).length;
  const twice = parts.find((value) => count(parts, value) > count(values, value));
  if (twice === undefined) return undefined;
  return `The result has '${twice}' more often than it was written, so a command was performed again. A retry has to keep its number, and onEntry has to compare it with the stored answer of its client. If both hold, find the event at which that answer was lost, left behind, or replaced by an older one.`;
}

/** Cuts a result into the values that were written. Undefined if that cannot be done, or if more than one value fits at some place. */
function partsOf(result: string, values: readonly string[]): readonly string[] | undefined {
  const distinct = [...new Set(values)];
  const parts: string[] = [];
  for (let at = 0; at < result.length;) {
    const [value, rival] = distinct.filter((one) => result.startsWith(one, at));
    if (value === undefined || rival !== undefined) return undefined;
    parts.push(value);
    at += value.length;
  }
  return parts;
}

function ofOtherKey(
  { node, request, response }: Commanded,
  commands: readonly Commanded[],
  values: readonly string[],
): string | undefined {
  if (values.some((value) => response?.result.endsWith(value))) return undefined;
  const other = commands.findLast(
    (one) =>
      one.node === node &&
      one.request.key !== request.key &&
      one.response?.result === response?.result,
  );
  return (
    other &&
    `No write to ${request.key} gives this result, but ${node} got it for another key, as the answer to ${told(other.request)}. ${NUMBERED}`
  );
}
