// Examples of parts D and F that mistakes of many kinds fail. With a module of their own, a change of these explainers
// makes the mutants' record stale for these tests only.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../../contract.ts';
import { aSnapshotReplyBringsATerm } from '../../several-parts/later-terms.ts';
import { restartWithoutTimer } from '../missing-timers.ts';
import { movedEntries } from '../moved-entries.ts';
import { appliedRetry } from '../repeated-sessions.ts';
import { asCause, inABareStall } from '../step-explainers.ts';
import { withheldSnapshot } from '../withheld-snapshot.ts';
import { explainedD } from './part-d.ts';
import { explainedRandomClients } from './part-f-random.ts';
import { withCauses } from './with-causes.ts';

/** The rule counts equal commands, and lists all their indices. The sessions tell which two entries are one request. */
const namedCopy: Explainer<Raft> = (cluster, { sentence, event = Infinity }) => {
  if (!sentence.includes('has taken effect at index') || sentence.includes('It goes wrong at'))
    return undefined;
  const step = appliedRetry(cluster);
  return step === undefined || step.at.event > event ? undefined : { ...step, isWhole: true };
};

const noSnapshot = inABareStall(asCause(withheldSnapshot));

export const laterExamples = {
  D: withCauses(
    explainedD.first,
    { of: ['D7'], causes: [movedEntries, inABareStall(restartWithoutTimer)] },
    { of: ['D10'], causes: [noSnapshot] },
  ),
  laterTerm: withCauses([aSnapshotReplyBringsATerm], { of: ['D32'], causes: [noSnapshot] }),
  restartedLogs: withCauses(explainedD.restartedLogs, { of: ['D24'], causes: [noSnapshot] }),
  F: withCauses(explainedRandomClients, { of: ['F.3', 'F.4'], causes: [namedCopy] }),
};
