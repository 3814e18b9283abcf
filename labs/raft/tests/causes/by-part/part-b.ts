// The tests of part B that have explainers.

import { explained } from '@netsplit/harness';
import { partB } from '../../part-b.ts';
import { catchingUp } from '../../part-b/catching-up.ts';
import { aCommandDuringOldEntries, commitLimits } from '../../part-b/commit-limits.ts';
import { aLostBurst } from '../../part-b/lost-burst.ts';
import { refusals } from '../../part-b/refusals.ts';
import { matchIndexBeginsAtZero } from '../../part-b/second-reign.ts';
import { everyRun } from '../../several-parts/every-run.ts';
import { droppedEntries, entriesLostAtElection } from '../dropped-entries.ts';
import { refusedCommit } from '../early-commit.ts';
import { firstMisstep, stepBeforeStop } from '../explained.ts';
import { ignoredPreVote } from '../ignored-pre-votes.ts';
import { misplacedWrite } from '../journal-steps.ts';
import { voteOfAnEarlierTerm } from '../stale-votes.ts';
import { starvedCommit } from '../starved-commit.ts';
import { inABareStall, wrongStep } from '../step-explainers.ts';
import { wronglyStoredEntry } from '../stored-entries.ts';
import { wrongTimeouts } from '../timeout-ranges.ts';
import { candidateWithACommand } from '../unelected-senders.ts';
import { unsentEntry } from '../unsent-entries.ts';
import { withCauses } from './with-causes.ts';
import { abandonedFollower } from '../heartbeat-causes.ts';
import { indexOutsideTheLog } from '../index-errors.ts';

export const explainedB = {
  first: withCauses(
    partB,
    {
      of: 'example',
      causes: [
        firstMisstep,
        wrongTimeouts,
        inABareStall(abandonedFollower),
        voteOfAnEarlierTerm,
        inABareStall(entriesLostAtElection),
      ],
      stops: [misplacedWrite, stepBeforeStop, indexOutsideTheLog],
    },
    { of: ['B10'], causes: [candidateWithACommand] },
    {
      of: ['B11'],
      causes: [(cluster, { kind }) => (kind === 'stalled' ? ignoredPreVote(cluster) : undefined)],
    },
    { of: ['B13'], causes: [wrongStep] },
    { of: 'example', causes: [wronglyStoredEntry] },
    { of: ['B13'], causes: [wronglyStoredEntry] },
  ),
  everyRun: withCauses(
    everyRun.B,
    { of: ['B14'], causes: [wrongStep] },
    { of: ['B14'], causes: [wronglyStoredEntry] },
  ),
  catchingUp: withCauses(
    catchingUp,
    { of: 'example', causes: [unsentEntry] },
    { of: ['B18'], causes: [starvedCommit] },
  ),
  commitLimits: withCauses(
    commitLimits,
    { of: 'example', causes: [firstMisstep] },
    { of: ['B23'], causes: [droppedEntries] },
  ),
  secondReign: explained([matchIndexBeginsAtZero], wrongTimeouts),
  lostBurst: explained([aLostBurst], unsentEntry),
  oldEntries: explained([aCommandDuringOldEntries], firstMisstep),
  refusals: explained(refusals, refusedCommit),
};
