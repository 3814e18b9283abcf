// Says which stale copies the reads of F5 have repaired. Only the text of a failure depends on this.

import type { NodeId } from '@netsplit/simulator';
import { kept, type Store } from '../store.ts';

export interface StaleCopy {
  readonly key: string;
  /** How many values the copy had before the read. The current copies have two. */
  readonly count: number;
  readonly reader: NodeId;
}

interface Pattern {
  readonly sentence: string;
  readonly advice: string;
}

const BY_NAMES = 'Compare each answer with the current versions by their names (isSame).';

/** Each rule names the copies that a wrong condition still repairs. The first rule that fits counts. */
const RULES: readonly (Pattern & { readonly repairs: (copy: StaleCopy) => boolean })[] = [
  {
    repairs: ({ count }) => count !== 2,
    sentence: 'that had more or fewer values than the current copies',
    advice: `The number of versions does not show whether a copy is stale. ${BY_NAMES}`,
  },
  {
    repairs: ({ count }) => count < 2,
    sentence: 'that had fewer values than the current copies',
    advice: `A stale copy may have as many older values as a current one, or more. ${BY_NAMES}`,
  },
  {
    repairs: ({ count }) => count === 0,
    sentence: 'that were empty',
    advice: `A keeper that has the key may be stale, too. ${BY_NAMES}`,
  },
];

/** @returns undefined unless the copies that are still stale at `keeper` follow a known pattern. `reader` has read one of them. */
export async function whichAreRepaired(
  store: Store,
  keeper: NodeId,
  copies: readonly StaleCopy[],
  reader: NodeId,
): Promise<Pattern | undefined> {
  const repaired = new Set<StaleCopy>();
  for (const copy of copies) {
    const { values } = await kept(store, keeper, copy.key);
    if (String(values) === `v-${copy.key},w-${copy.key}`) repaired.add(copy);
  }
  // A comparison may have repaired further copies, so only the copies that are still stale count against a pattern.
  const stale = copies.filter((copy) => !repaired.has(copy));
  if (reader === keeper && stale.every((copy) => copy.reader === keeper)) {
    return {
      sentence: `All copies that another member read are repaired, and ${stale.length} that ${keeper} read itself are not`,
      advice:
        'The stale keeper may be another member, or you yourself. Compare your own answer with the current versions like any other (isSame), and store reconcile([...own, ...current]).',
    };
  }
  const rule = RULES.find(({ repairs }) => !stale.some(repairs));
  return (
    rule && {
      sentence: `The test read ${copies.length} stale copies. ${stale.length} are still stale, but all ${rule.sentence} are repaired`,
      advice: rule.advice,
    }
  );
}
