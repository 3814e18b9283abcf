// Tells the messages with the data of a shard from the other messages between groups.

import { shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import type { Store } from '../store.ts';
import { fieldsIn, valuesIn } from './contents.ts';

/** The keys of a shard that clients have written, or those of all shards. */
export function writtenKeys(cluster: Store, shard?: number): readonly string[] {
  return commandsOf(cluster)
    .filter(({ request, answered }) => answered && request.kind !== 'get')
    .map(({ request }) => request.key)
    .filter((key) => shard === undefined || shardOf(key) === shard);
}

/** Whether a message has one of the keys, as a value or as the name of a field. */
export function hasKey(message: unknown, keys: readonly string[]): boolean {
  const parts = [...valuesIn(message), ...fieldsIn(message).map(([name]) => name)];
  return keys.some((key) => parts.includes(key));
}
