// Scenes of part D: a follower takes a snapshot by itself, right after an election.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS, SNAPSHOT_AFTER_ENTRIES } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOnMany } from '../backlog.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { waitForMessage } from '../held-requests.ts';
import { loseTheLeader, restart } from '../leaderless.ts';
import { lose } from '../next-message.ts';
import { askTwice } from '../part-a/timer-scenes.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { crown } from '../reigns.ts';
import { findTheStartOfTheLog } from './log-start.ts';

/** Servers differ a little in when a snapshot is due: a leader may append entries of its own. */
const MARGIN = 4;

/** The two candidates do not always stand in the same term. */
const MOST_ROUNDS = 5;

const itsTerm = labTest<Raft>({
  id: 'D40',
  title:
    'a snapshot that a server takes by itself has the right term, and so has the start of its log',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'The term of a snapshot is termAt(log, lastApplied). The log may go on with entries of a later term.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOnMany(cluster, 'x', SNAPSHOT_AFTER_ENTRIES - MARGIN);
    const [behind = ''] = except(cluster, leader);
    const rest = except(cluster, behind);
    // No snapshot of these two is due for a while, so they keep the entries that the third one misses.
    for (const server of rest) await ask(cluster, server, { kind: 'take-snapshot' });
    cluster.crash(behind);
    const old = await agreeOnMany(cluster, 'y', 2 * MARGIN, rest);
    const [next = ''] = except(cluster, old, behind);
    cluster.crash(old);
    cluster.restart(behind);
    // The missed entries are committed, and come together with one of the new term that is not.
    await crown(cluster, next, [behind]);
    propose(cluster, next, put('z', 1));
    await agreeOn(cluster, put('z', 2), { by: [next, behind] });
    // As a leader, the server names the term of its snapshot.
    cluster.crash(next);
    await cluster.runFor(HEARTBEAT_MS);
    cluster.heal();
    cluster.restart(old);
    await agreeOn(cluster, put('z', 3), { by: [old, behind] });
    await findTheStartOfTheLog(subject);
  },
});

const itsVote = labTest<Raft>({
  id: 'D41',
  title: 'a server that takes a snapshot by itself remembers for whom it has voted',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'First make C17 and D11 pass. Write currentTerm and votedFor with every snapshot, also with one that no request has asked for.',
  run: async (subject, { seed }) => {
    for (let round = 1; round <= MOST_ROUNDS; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, invariants });
      const second = await commitUntilASnapshot(cluster);
      // D17 judges a server that takes none.
      if (second === undefined) return;
      const [first = '', voter = ''] = except(cluster, second);
      // The voter has the last entry, and learns only from the next leader that it is committed.
      cluster.cutOneWay(second, voter);
      await waitForMessage(
        cluster,
        { from: second, to: first, kind: 'AppendEntries' },
        2 * HEARTBEAT_MS,
      );
      await loseTheLeader(cluster, second, voter);
      const since = cluster.eventCount;
      await askTwice(cluster, () => hearAndRestart(cluster, first, voter), [first, second, voter]);
      if (hasAnsweredRivals(cluster, voter, since)) return;
    }
  },
});

/** Returns the leader at the moment at which it takes its first snapshot. */
async function commitUntilASnapshot(cluster: RaftCluster): Promise<NodeId | undefined> {
  const leader = await agreeOnMany(cluster, 'x', SNAPSHOT_AFTER_ENTRIES - MARGIN);
  for (let number = 0; number < 2 * MARGIN; number++) {
    await ask(cluster, leader, { kind: 'propose', command: put('y', number) });
    if (cluster.outputs('snapshot-taken').some(({ node }) => node === leader)) return leader;
  }
  return undefined;
}

async function hearAndRestart(cluster: RaftCluster, from: NodeId, to: NodeId): Promise<void> {
  await waitForMessage(cluster, { from, to, kind: 'AppendEntries' }, HEARTBEAT_MS);
  // With an entry of the new term, the voter would refuse the second candidate for its log.
  lose(cluster, { from });
  await cluster.runFor(HEARTBEAT_MS);
  restart(cluster, to);
}

/** Whether a voter has answered two candidates in the term of its vote. */
function hasAnsweredRivals(cluster: RaftCluster, voter: NodeId, since: number): boolean {
  const own = actsOf(cluster, voter, since);
  const replies = sentIn(own, 'RequestVoteReply').filter(({ message }) => !message.preVote);
  const vote = replies.find(({ message }) => message.voteGranted);
  const isOfRival = (rival: NodeId, term: number): boolean =>
    rival !== vote?.to && term === vote?.message.term;
  return (
    gotIn(own, 'RequestVote').some(
      ({ from, message }) => !message.preVote && isOfRival(from, message.term),
    ) && replies.some(({ to, message }) => isOfRival(to, message.term))
  );
}

export const dueSnapshots: readonly LabTest[] = [itsTerm, itsVote];
