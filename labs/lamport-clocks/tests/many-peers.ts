// Clusters in which a process has more peers than a small table holds, or peers with other names than p1 and p2.

import type { Cluster } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import { blameMissingEvent } from './causes/missing-event.ts';
import type { Clocks } from './event-outputs.ts';

/** The nodes p1, p2 and so on, all with one role. */
export function numbered(count: number, role: string): Record<NodeId, string> {
  return Object.fromEntries(Array.from({ length: count }, (_, index) => [`p${index + 1}`, role]));
}

/** The nodes P, Q and R of the paper's figure, all with one role. Their names have no number. */
export function lettered(role: string): Record<NodeId, string> {
  return { P: role, Q: role, R: role };
}

/** Some of these names have the same number, some the same letters, and some differ only in case. */
export const ALIKE_NAMES = ['a1', 'b1', 'ab', 'ba', 'aB'];

/** The nodes with these names, all with one role. */
export function namedAlike(role: string): Record<NodeId, string> {
  return Object.fromEntries(ALIKE_NAMES.map((name) => [name, role]));
}

export const DIFFERENT_NAMES_NEVER_TIE =
  'Two different names must never compare as equal. Compare the whole names as they are, with < and >: not their numbers, their first letters, the sums of their characters, or their lower case.';
export const NAMES_ARE_TEXTS =
  'A name is a text, and need not have a number in it. Break a tie by comparing the whole names with < and >.';

/** All peers tell p1 something, and then p1 tells each of them. Expects every message, and a stamp for every event. */
export async function talkWithEveryPeer<P extends Clocks>(cluster: Cluster<P>): Promise<void> {
  const peers = cluster.nodes.filter((node) => node !== 'p1');
  for (const peer of peers) cluster.request(peer, { kind: 'tell', to: 'p1', what: 'hello' });
  await cluster.runFor(50);
  for (const to of peers) cluster.request('p1', { kind: 'tell', to, what: 'answer' });
  await cluster.runFor(50);
  for (const node of cluster.nodes) blameMissingEvent(cluster, node);
}
