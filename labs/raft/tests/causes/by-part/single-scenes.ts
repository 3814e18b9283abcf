// Explainers that serve one scene each. With a module of their own, a change of them makes the mutants' record stale for
// these scenes only.

import { countedPreVotes } from '../counted-pre-votes.ts';
import { unrepeatedSnapshot } from '../unrepeated-snapshots.ts';
import { unsyncedTerm } from '../unsynced-terms.ts';
import { firstFailures } from './first-failures.ts';
import { explainedD } from './part-d.ts';
import { explainedE1 } from './part-e1.ts';
import { withCauses } from './with-causes.ts';

export const singleScenes = {
  C: withCauses(firstFailures.C, { of: ['C10'], causes: [unsyncedTerm] }),
  snapshotSenders: withCauses(explainedD.snapshotSenders, {
    of: ['D26'],
    causes: [unrepeatedSnapshot],
  }),
  E1: withCauses(explainedE1, { of: ['E1.8'], causes: [countedPreVotes] }),
};
