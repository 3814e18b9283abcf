// Parts A and B. The laws compare values, so they miss a merge that keeps an entry twice. Gossip doubles such a state in each round.

import { labTest, type LabTest, type TestDescription } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { at, History, merges, type Step, toldSteps } from '../history.ts';
import { CONVERGENCE, SETS } from '../readings.ts';
import { jsonLength } from '../sizes.ts';
import {
  add,
  ADD_WINS_SET,
  assign,
  count,
  G_COUNTER,
  LWW_REGISTER,
  MV_REGISTER,
  PN_COUNTER,
  remove,
  SET_MAP,
  type Specification,
  TOMBSTONE_SET,
  type Update,
} from '../specifications.ts';

const COPIES = 40;
const MOST_GROWTH = 100;

/** Two replicas make the same updates concurrently, and one merges the state of the other. */
function madeByBoth(updates: readonly Update[]): readonly Step[] {
  return [
    ...['a', 'b'].flatMap((replica) => updates.map((update) => at(replica, update))),
    merges('a'),
  ];
}

function copiesTakeNoRoom(
  description: TestDescription,
  cases: readonly (readonly [Specification, readonly Update[]])[],
): LabTest {
  return labTest<Crdts>({
    ...description,
    run: async (subject) => {
      const functions = subject.functions();
      for (const [type, updates] of cases) {
        const steps = madeByBoth(updates);
        const history = new History(functions, type, steps);
        const one = history.after(-1);
        const all = history.merge(...Array.from({ length: COPIES }, () => one));
        const name = `${toldSteps(steps).join('; ')}. In ${type.name}, the merge of ${COPIES} copies of state ${steps.length}`;
        history.expectRight(all, name);
        const growth = jsonLength(all.state) - jsonLength(one.state);
        functions.expect(
          growth <= MOST_GROWTH,
          `${name} is ${growth} characters larger than one copy; ${MOST_GROWTH} are allowed`,
        );
      }
    },
  });
}

export const copiesOfCountersAndRegisters = copiesTakeNoRoom(
  {
    id: 'A12',
    title: 'a counter or register does not grow when the same state arrives again',
    reading: CONVERGENCE,
    guide:
      'If both sides of a merge have an entry, keep it once. Compare entries by their content: a copy is another object.',
  },
  [
    [G_COUNTER, [count(1)]],
    [PN_COUNTER, [count(2), count(-1)]],
    [LWW_REGISTER, [assign('red')]],
    [MV_REGISTER, [assign('red')]],
  ],
);

const SHOPPING = [add('milk'), add('tea'), remove('milk')];

export const copiesOfSets = copiesTakeNoRoom(
  {
    id: 'B11',
    title: 'a set or map does not grow when the same state arrives again',
    reading: SETS,
    guide:
      'If both sides of a merge have a tag, a tombstone or a dot, keep it once. Compare them by their content: a copy is another object.',
  },
  [
    [TOMBSTONE_SET, SHOPPING],
    [ADD_WINS_SET, SHOPPING],
    [SET_MAP, SHOPPING.map((update) => ({ ...update, key: 'home' }))],
  ],
);
