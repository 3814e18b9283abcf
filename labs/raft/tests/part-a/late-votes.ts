// Scenes of part A in which the votes of a candidate's first election must not count in its second one.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { leaderOf } from '../cluster-scenes.ts';
import { runUntilSeen } from '../entries.ts';
import { electionInvariants } from '../invariants.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock, untilItStands } from '../stopped-clocks.ts';
import { trickleOldVotes } from './trickling-votes.ts';

const VOTERS = ['s2', 's3'] as const;

/** Long enough for s1 to begin two elections. Meanwhile, the clocks of the voters stand still. */
const TWO_ELECTIONS_MS = 4 * ELECTION_TIMEOUT_MAX_MS;

/**
 * Longer than any election timeout, so that a vote arrives after its own election. It is nearly always shorter than two
 * timeouts, so the vote arrives during the second election.
 */
const LATE_MS = ELECTION_TIMEOUT_MAX_MS + 3;

export const lateVotes = labTest<Raft>({
  id: 'A10',
  title: 'the votes of one election count nothing in the next one, also if they come late',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.1' },
  guide:
    'A reply has the term of its sender. If that is not your currentTerm, it is about another election than the present one: drop it. Each election begins with your own vote only.',
  run: async (subject) => {
    const cluster = raftCluster(subject, {
      invariants: electionInvariants,
      network: { delayMs: 1 },
      // The clocks of the others stand still, so only s1 stands for election.
      faults: VOTERS.map((node) => ({
        kind: 'clock',
        atMs: 1,
        node,
        frozen: true,
        forMs: TWO_ELECTIONS_MS,
      })),
    });
    await untilItStands(cluster, 's1', VOTERS);
    for (const voter of VOTERS) {
      const late = { kind: 'link', from: voter, to: 's1', delayMs: LATE_MS, forMs: 10 } as const;
      cluster.inject({ ...late, atMs: cluster.nowMs });
    }
    await untilCandidacy(cluster);
    // The voters do not hear of the second election. Their votes of the first one arrive.
    for (const voter of VOTERS) cluster.cutOneWay('s1', voter);
    await cluster.runFor(LATE_MS);
    cluster.heal();
    await leaderOf(cluster, { what: 'after two elections in vain, somebody is elected' });
    await oneVoteInEachElection(
      raftCluster(subject, { servers: 5, invariants: electionInvariants }),
    );
    await trickleOldVotes(raftCluster(subject, { servers: 7, invariants: electionInvariants }));
  },
});

/** Only the votes of both elections together would be a majority. */
async function oneVoteInEachElection(cluster: RaftCluster): Promise<void> {
  const others = except(cluster, 's1');
  for (const node of others) stopClock(cluster, node);
  for (const voter of VOTERS) {
    await untilItStands(cluster, 's1', others);
    cutOff(cluster, 's1', voter);
    // A request that is repeated meanwhile must not outlast the cut.
    lose(cluster, { from: 's1' });
    await cluster.runFor(HEARTBEAT_MS);
    cluster.heal();
  }
}

/** Lets time pass until s1 asks for votes. A pre-vote does not count. */
function untilCandidacy(cluster: RaftCluster): Promise<void> {
  return runUntilSeen(
    cluster,
    (act) =>
      act.kind === 'sent' &&
      act.node === 's1' &&
      act.message.kind === 'RequestVote' &&
      act.message.preVote !== true,
    {
      withinMs: TWO_ELECTIONS_MS / 2,
      what: 's1, which hears of no leader and has no majority yet, asks for votes',
    },
  );
}
