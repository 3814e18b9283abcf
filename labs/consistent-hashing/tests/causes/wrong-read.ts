// Explains a read of a store with one copy of each key, after the copies were found to be right.

import type { NodeId } from '@netsplit/simulator';
import { answered, foundBy, get, listed, type Store } from '../store.ts';

/** Like `expectFound`. All reads wait at once, and no two keys have the same value. */
export async function expectOwnersValues(
  store: Store,
  nodes: readonly NodeId[],
  values: ReadonlyMap<string, readonly string[]>,
): Promise<void> {
  const reads = [...values].flatMap(([key, should]) =>
    nodes.map((node) => ({ key, should, read: get(store, node, key) })),
  );
  await answered(store, ...reads.map(({ read }) => read));
  for (const { key, should, read } of reads) {
    const has = [...new Set(foundBy(store, read).values)];
    if (has.length === should.length && has.every((value) => should.includes(value))) continue;
    const sentence = `${listed(should)} was written under ${key} and acknowledged, and a read at ${read.node} found ${listed(has)}`;
    const other = [...values].find(
      ([one, its]) => one !== key && its.some((value) => has.includes(value)),
    );
    store.expect(
      other === undefined,
      `${sentence}. ${listed(other?.[1] ?? [])} is the value of ${other?.[0]}, which ${read.node} was asked to read at the same time`,
      read,
      'Several requests may wait at one member, and their answers come in any order. Give each request a number, let the answer repeat it, and count an answer only for the request with that number.',
    );
    store.expect(
      false,
      `${sentence}. The owner has the value`,
      read,
      'The copies are right, so look at the get. Find the owner on the ring of the present members, as for a put. Ask it, and answer with the values of its reply, not from your own store.',
    );
  }
}
