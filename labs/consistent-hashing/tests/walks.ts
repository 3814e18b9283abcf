import type { NodeId } from '@netsplit/simulator';
import { keepersOf } from './store.ts';

/** The first key whose walk fits, and that walk. A ring of few points lacks many orders, so a scene asks only for what it needs. */
export function keyWhoseWalk(
  members: readonly NodeId[],
  fits: (walk: readonly NodeId[]) => boolean,
): { readonly key: string; readonly walk: readonly NodeId[] } {
  for (let number = 1; number <= 5000; number++) {
    const key = `k${number}`;
    const walk = keepersOf(members, members.length, key);
    if (fits(walk)) return { key, walk };
  }
  throw new Error(`no key has a walk that fits among ${members.join(', ')}`);
}
