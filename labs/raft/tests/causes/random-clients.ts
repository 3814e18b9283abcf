// Explains a failure of a run with clients and random faults. A mistake of any earlier part may cause it.

import type { Explainer, StallCause } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { type RaftCluster, serversOf } from '../raft-cluster.ts';
import { noElection } from './election-causes.ts';
import { missingClientStep } from './missing-client-steps.ts';
import { appliedRetry } from './repeated-sessions.ts';
import { stuckFollower } from './stall-causes.ts';
import { asCause } from './step-explainers.ts';
import { sentIn } from './steps.ts';

const EARLIER_PARTS_FIRST =
  'A mistake of an earlier part may keep a client waiting, too. First make parts A to D and the examples of part F pass: their reports are shorter.';

/** A retry that a server has applied before the test noticed anything. */
export const retryTookEffect: Explainer<Raft> = (cluster, violation, test) => {
  const step = appliedRetry(cluster);
  if (step === undefined || step.at.event > (violation.event ?? Infinity)) return undefined;
  return asCause(() => step)(cluster, violation, test);
};

/** The reason why a client has no answer: no leader, a follower that is stuck, or a step of part F that is left out. */
export const waitingClient: Explainer<Raft> = (cluster) => {
  const cause =
    missingLeader(cluster) ??
    stuckFollower(cluster, serversOf(cluster)) ??
    missingClientStep(cluster);
  const at = cause?.at !== undefined && 'event' in cause.at ? cause.at : undefined;
  return { sentence: cause?.sentence, at, advice: cause?.advice ?? EARLIER_PARTS_FIRST };
};

function missingLeader(cluster: RaftCluster): StallCause<Raft> | undefined {
  const last = sentIn(cluster, 'AppendEntries').at(-1);
  if (last !== undefined && last.atMs > cluster.nowMs - 3 * ELECTION_TIMEOUT_MAX_MS)
    return undefined;
  const silence = `No server has sent AppendEntries${last ? ` since #${last.event}` : ''}`;
  const cause = noElection(cluster, serversOf(cluster));
  if (cause !== undefined) return { ...cause, sentence: `${silence}: ${cause.sentence}` };
  return {
    sentence: silence,
    at: sentIn(cluster, 'RequestVote').at(-1) ?? last,
    advice:
      'The clients wait because no server acts as a leader. Look at the last requests for votes and their replies, and first make parts A to D pass.',
  };
}
