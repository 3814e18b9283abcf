// Tests of parts B and C that mistakes of many kinds fail. With a module of their own, a change of these explainers
// makes the mutants' record stale for these tests only.

import { unsavedCommand } from '../disk-steps.ts';
import { refusedLeader } from '../refused-leaders.ts';
import { stalledProposal } from '../stalled-proposals.ts';
import { asCause } from '../step-explainers.ts';
import { unreadLog } from '../unread-logs.ts';
import { explainedSearches } from './part-b-searches.ts';
import { explainedC } from './part-c.ts';
import { withCauses } from './with-causes.ts';

export const firstFailures = {
  B: withCauses(explainedSearches.first, { of: ['B12'], causes: [refusedLeader] }),
  C: withCauses(
    explainedC.first,
    { of: ['C4'], causes: [asCause(unsavedCommand)] },
    { of: ['C1', 'C4'], causes: [unreadLog] },
    { of: ['C6'], causes: [stalledProposal] },
  ),
};
