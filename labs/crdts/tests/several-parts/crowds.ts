// Scenes of A21 and B16: a state has more replicas than the 20 or 50 to which a store may prune its version vectors.

import type { CalledFunctions } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { at, History } from '../history.ts';
import {
  add,
  ADD_WINS_SET,
  assign,
  count,
  MV_REGISTER,
  PN_COUNTER,
  remove,
  type Specification,
  type Update,
} from '../specifications.ts';

const CROWD = Array.from({ length: 60 }, (_, index) => `r${index + 1}`);
const ALL = `${CROWD.length} replicas`;

function crowdOf(
  functions: CalledFunctions<Crdts>,
  type: Specification,
  updateAt: (replica: string) => Update,
): History {
  const steps = CROWD.map((replica) => at(replica, updateAt(replica)));
  return new History(functions, type, steps);
}

export function expectCrowdToCount(functions: CalledFunctions<Crdts>): void {
  const history = crowdOf(functions, PN_COUNTER, () => count(1));
  history.expectRight(
    history.merge(...history.versions),
    `in pnCounter, ${ALL} each count 1. The merge of their states`,
  );
}

export function expectWriteToReplaceCrowd(functions: CalledFunctions<Crdts>): void {
  const history = crowdOf(functions, MV_REGISTER, assign);
  const all = history.merge(...history.versions);
  const story = `in mvRegister, ${ALL} each write their name`;
  history.expectRight(all, `${story}. The merge of their states`);
  history.expectRight(
    history.merge(all, history.update([all], at('a', assign('red')))),
    `${story}. Replica a merges their states and writes "red", so its version needs an entry for each. Merged with the state before that write, its state`,
  );
}

export function expectCrowdToKeepItsDots(functions: CalledFunctions<Crdts>): void {
  const history = crowdOf(functions, ADD_WINS_SET, () => add('milk'));
  const added = history.versions.slice(1);
  const all = history.merge(...added);
  const story = `in addWinsSet, ${ALL} each add milk`;
  history.expectRight(
    history.merge(history.update([all], at('a', remove('milk'))), ...added),
    `${story}. Replica a merges their states, removes milk, and gets their states again. Its state`,
  );
  // A limit on the dots of an element drops either the oldest or the newest.
  for (const place of [0, CROWD.length - 1]) {
    const removed = history.update(added.toSpliced(place, 1), at('a', remove('milk')));
    history.expectRight(
      history.merge(all, removed),
      `${story}. Replica b merges all their states. Replica a merges all but that of ${CROWD[place]}, and removes milk. The merge of the states of b and a`,
    );
  }
}
