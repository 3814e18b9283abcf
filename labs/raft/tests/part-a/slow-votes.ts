// A scene of part A: a candidate gets votes one by one, and they are too few (Figure 2, rules for candidates).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS } from '../../given.ts';
import { LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { whoHearsNobodyStands } from '../election-timers.ts';
import { runUntilSeen } from '../entries.ts';
import { electionInvariants } from '../invariants.ts';
import { lose } from '../next-message.ts';
import { except, type RaftAct, raftCluster, type RaftCluster } from '../raft-cluster.ts';

const invariants = [...electionInvariants, whoHearsNobodyStands];

/** Shorter than any election timeout, so a timer that each vote sets anew does not fire between two votes. */
const APART_MS = ELECTION_TIMEOUT_MIN_MS - 10;

/** With its own vote, the candidate has four of nine. */
const [SERVERS, VOTES] = [9, 3];

export const slowVotes = labTest<Raft>({
  id: 'A29',
  title: 'a vote that a candidate gets does not set its election timer',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.2' },
  guide:
    'A candidate sets its election timer when it begins an election. The votes that it gets leave the timer alone.',
  run: async (subject, { seed }) => {
    // Two servers may stand at once, and split the votes. Then the round shows nothing.
    for (let round = 1; round <= 3; round++) {
      const spec = { seed: seed + round, servers: SERVERS, network: { delayMs: 1 }, invariants };
      await play(raftCluster(subject, spec));
    }
  },
});

function isCandidacy(act: RaftAct): boolean {
  return act.kind === 'sent' && act.message.kind === 'RequestVote' && !act.message.preVote;
}

async function play(cluster: RaftCluster): Promise<void> {
  const what = 'a server that hears of no leader asks for votes';
  await runUntilSeen(cluster, isCandidacy, { withinMs: LEADER_WITHIN_MS, what });
  const candidate = cluster.need(cluster.acts.find(isCandidacy), what).node;
  const others = except(cluster, candidate);
  // The requests that are under way still arrive.
  lose(cluster, { message: 'RequestVote' });
  for (const from of others.slice(VOTES)) lose(cluster, { from });
  for (const [at, from] of others.slice(0, VOTES).entries()) {
    const byMs = (at + 1) * APART_MS;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, from, verdict: 'delay', byMs });
  }
  await cluster.runFor(VOTES * APART_MS + ELECTION_TIMEOUT_MAX_MS);
}
