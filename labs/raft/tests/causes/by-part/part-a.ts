// The tests of part A that have explainers.

import { partA } from '../../part-a.ts';
import { outdatedVotes } from '../counted-votes.ts';
import { firstMisstep, stepBeforeStop } from '../explained.ts';
import { abandonedFollower } from '../heartbeat-causes.ts';
import { idleFollower } from '../idle-followers.ts';
import { misplacedWrite } from '../journal-steps.ts';
import { unusedMajority } from '../missing-election-steps.ts';
import { leaderWithoutTimer } from '../silent-leaders.ts';
import { voteOfAnEarlierTerm } from '../stale-votes.ts';
import { asAddedCause, inABareStall } from '../step-explainers.ts';
import { wrongTimeouts } from '../timeout-ranges.ts';
import { withCauses } from './with-causes.ts';

export const explainedA = withCauses(
  partA,
  {
    of: 'example',
    causes: [firstMisstep, outdatedVotes, wrongTimeouts, voteOfAnEarlierTerm],
    stops: [misplacedWrite, stepBeforeStop],
  },
  { of: ['A3'], causes: [inABareStall(asAddedCause(unusedMajority)), inABareStall(idleFollower)] },
  { of: ['A4'], causes: [abandonedFollower] },
  { of: ['A8'], causes: [wrongTimeouts] },
  { of: ['A9', 'A13', 'A14'], causes: [leaderWithoutTimer] },
);
