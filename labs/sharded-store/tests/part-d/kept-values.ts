// Finds values in the fields of servers. Only reports use it: a server may keep a value in any form.

import type { NodeId } from '@netsplit/simulator';
import { groupOf, shardOf } from '../../given.ts';
import { sizeOf } from '../memory.ts';
import type { Store } from '../store.ts';

/** Whether a text is anywhere inside a value. */
export function contains(value: unknown, text: string): boolean {
  if (value === null || typeof value !== 'object') return String(value).includes(text);
  const parts = Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.values(value);
  return parts.some((part) => contains(part, text));
}

/** Names the field with the most values of shards that its group has given away. Without such a field, it names the largest one. */
export function toldLeftovers(
  cluster: Store,
  servers: readonly NodeId[],
  values: ReadonlyMap<string, string>,
): { readonly server: NodeId; readonly sentence: string } {
  const latest = cluster.outputs('configuration').at(-1)?.data;
  const { server, name, size, shards } = servers
    .flatMap((node) =>
      Object.entries(cluster.inspect(node) ?? {}).map(([field, content]) => ({
        server: node,
        name: field,
        size: sizeOf(content),
        shards: [...values]
          .filter(
            ([key, value]) =>
              latest?.shards[shardOf(key)] !== groupOf(node) && contains(content, value),
          )
          .map(([key]) => shardOf(key)),
      })),
    )
    .reduce((one, other) =>
      (other.shards.length - one.shards.length || other.size - one.size) > 0 ? other : one,
    );
  if (shards.length === 0)
    return { server, sentence: `The largest field is '${name}' of ${server}, with ${size}` };
  const group = groupOf(server);
  const which = shards.length === 1 ? 'the value of shard' : 'the values of shards';
  const left = latest?.groups.includes(group) === true ? '' : `. ${group} has left`;
  return {
    server,
    sentence: `The field '${name}' of ${server} has ${size} characters, with ${which} ${shards.join(', ')}, which ${group} does not serve any more${left}`,
  };
}
