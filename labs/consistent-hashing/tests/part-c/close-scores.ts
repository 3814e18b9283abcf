// Two scores that differ only after the first 32 bits. Random scores are hardly ever so close.

import { pairName, placeOf } from '../../given.ts';
import type { Called } from '../placement.ts';

const BITS = 53;
const SHARED_BITS = 32;
const KEY = 'k1';

type Pair = readonly [winner: string, loser: string];

let closePairs: readonly Pair[] | undefined;

function scoreOf(member: string, bits = BITS): number {
  return placeOf(pairName(member, KEY), bits);
}

/**
 * Finds a pair in which the smaller name wins, and one in which the greater wins. So no rule for ties gets both right.
 * The names are searched for, because a variant of the lab has another hash.
 */
function search(): readonly Pair[] {
  const nameWith = new Map<number, string>();
  const pairs = new Map<boolean, Pair>();
  for (let number = 1; pairs.size < 2; number++) {
    const name = `n${number}`;
    const shortScore = scoreOf(name, SHARED_BITS);
    const rival = nameWith.get(shortScore);
    nameWith.set(shortScore, name);
    if (rival === undefined) continue;
    const pair: Pair = scoreOf(name) > scoreOf(rival) ? [name, rival] : [rival, name];
    pairs.set(pair[0] < pair[1], pair);
  }
  return [...pairs.values()];
}

/** Fails the test unless the higher of two close scores wins. */
export function expectWholeScores(functions: Called): void {
  closePairs ??= search();
  for (const [winner, loser] of closePairs) {
    const members = [{ name: loser }, { name: winner }];
    const owners = functions.call('rendezvousOwners', { bits: BITS, points: 1, members }, [KEY]);
    functions.expect(
      String(owners) === winner,
      `with ${BITS} bits the scores for ${KEY} are ${winner} ${scoreOf(winner)}, ${loser} ${scoreOf(loser)}. ` +
        `So its owner is ${winner}, and rendezvousOwners says ${JSON.stringify(owners)}`,
      owners,
      `The two scores have the same first ${SHARED_BITS} bits, but they are no tie. Pass membership.bits to placeOf, and compare the whole numbers: hash64(…).high has only 32 bits.`,
    );
  }
}
