// A scene of A24: two counts of a replica cancel each other. Its share of the value is as before, and its state is newer.

import type { CalledFunctions } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { expectRightHistory } from '../advised-history.ts';
import { at, merges } from '../history.ts';
import { count, PN_COUNTER } from '../specifications.ts';

/** Only the late state from between the two counts shows whether b has taken the newer one. */
export function expectSameShareToBeMerged(functions: CalledFunctions<Crdts>): void {
  for (const by of [2, -2]) {
    expectRightHistory(functions, PN_COUNTER, {
      steps: [
        at('a', count(5)),
        merges('b'),
        at('a', count(by)),
        at('a', count(-by)),
        merges('b'),
        merges('b', 2),
      ],
      advice:
        'Merge must take the newer numbers of a replica even if they add up to the same value. Otherwise a late state from between them looks new.',
    });
  }
}
