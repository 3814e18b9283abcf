// Scenes of part C: a server that names a new term before the sync crashes between the two.

import { labTest, withCrashesBeforeSyncs } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { agreeOn, LEADER_WITHIN_MS, leaderOf, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { promiseInvariants as invariants, restartAlone } from '../kept-promises.ts';
import { restart } from '../leaderless.ts';
import { lose, nextSent } from '../next-message.ts';
import { except, type RaftAct, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';

export const interruptedTerm = withCrashesBeforeSyncs(
  labTest<Raft>({
    id: 'C24',
    title: 'a new term is on the disk before a request for votes, a reply or an output names it',
    reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
    guide:
      'First make C10, C11 and C15 pass. A candidate writes its new term and its own vote, syncs, and only then asks for votes.',
    run: async (subject) => {
      await ofACandidate(raftCluster(subject, { invariants }));
      await ofALoneServer(raftCluster(subject, { servers: 1, invariants }));
      await ofAFollower(raftCluster(subject, { invariants }));
      await ofARefusingVoter(raftCluster(subject, { invariants }));
    },
  }),
);

async function ofACandidate(cluster: RaftCluster): Promise<void> {
  const what = 'a server begins an election';
  await runUntilSeen(cluster, isCandidacy, { withinMs: LEADER_WITHIN_MS, what });
  await restartAlone(cluster, cluster.need(cluster.acts.find(isCandidacy), what).node);
}

function isCandidacy(act: RaftAct): boolean {
  return act.kind === 'sent' && act.message.kind === 'RequestVote' && !act.message.preVote;
}

async function ofALoneServer(cluster: RaftCluster): Promise<void> {
  const untilElected = (): Promise<void> =>
    runUntilSeen(cluster, (act) => act.kind === 'output' && act.output === 'elected', {
      withinMs: LEADER_WITHIN_MS,
      what: 's1, the only server, is elected by its own vote',
    });
  await untilElected();
  restart(cluster, 's1');
  await untilElected();
}

/** An old leader has an entry that the others lack. It takes the term of their election, and gives no vote. */
async function ofARefusingVoter(cluster: RaftCluster): Promise<void> {
  const voter = await agreeOn(cluster, put('x', 1));
  scatter(cluster);
  propose(cluster, voter, put('x', 2));
  // With CheckQuorum, the old leader steps down in this time. Until then it keeps its term.
  await cluster.runFor(3 * ELECTION_TIMEOUT_MAX_MS);
  cluster.heal();
  for (const to of except(cluster, voter)) cluster.cutOneWay(voter, to);
  lose(cluster, { to: voter, message: 'AppendEntries' });
  await leaderOf(cluster, { among: except(cluster, voter) });
  await restartAlone(cluster, voter);
}

async function ofAFollower(cluster: RaftCluster): Promise<void> {
  await cluster.runFor(1);
  cluster.crash('s3');
  const by = except(cluster, 's3');
  // The second leader begins at the end of its log, so its first message brings s3 a term and no entry.
  restart(cluster, await agreeOn(cluster, put('x', 1), { by }));
  await agreeOn(cluster, put('x', 2), { by });
  cluster.restart('s3');
  await nextSent(cluster, 's3', 'AppendEntriesReply', 's3 replies to its leader');
  await restartAlone(cluster, 's3');
}
