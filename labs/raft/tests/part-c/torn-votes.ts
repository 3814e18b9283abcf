// Scenes of part C: a crash tears the write with which a server replaces its term or its vote. A journal replaces nothing.

import {
  forEachOverwrite,
  labTest,
  type RunAndTear,
  type Subject,
  withTornValue,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { safetyInvariants as invariants } from '../invariants.ts';
import { restart } from '../leaderless.ts';
import { nextSent } from '../next-message.ts';
import { askTwice } from '../part-a/timer-scenes.ts';
import { cutOff, except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

export const tornVotes = withTornValue(
  labTest<Raft>({
    id: 'C27',
    title: 'a term and its vote survive a crash that tears the write of the next term',
    reading: { work: 'ongaro-2014', section: '§3.8' },
    guide: 'First make C3 and C11 pass.',
    run: async (subject, { seed }) => {
      await forEachOverwrite((runAndTear) => learnFromALeader(subject, seed, runAndTear));
      await forEachOverwrite((runAndTear) => learnFromACandidate(subject, seed, runAndTear));
      // The restarted voter may begin a new term before the other request arrives. Then a round shows nothing.
      for (let round = 1; round <= 3; round++)
        await crashBetweenWrites(raftCluster(subject, { seed: seed + round }));
    },
  }),
  'Write no key twice, not for currentTerm and votedFor either. Put the two into one record of your journal, as given/journal.ts keeps it: each record has a new key.',
);

/** A follower misses an election, and hears of the new term from its leader. */
async function learnFromALeader(
  subject: Subject<Raft>,
  seed: number,
  runAndTear: RunAndTear,
): Promise<void> {
  const cluster = raftCluster(subject, { seed, invariants });
  const leader = await agreeOn(cluster, put('x', 1));
  const term = cluster.outputs('elected').at(-1)?.data.term ?? 0;
  const [follower = ''] = except(cluster, leader);
  // A server may sync a little later.
  await cluster.runFor(HEARTBEAT_MS);
  stopClock(cluster, follower);
  cutOff(cluster, follower);
  restart(cluster, leader);
  await agreeOn(cluster, put('x', 2), { by: except(cluster, follower) });
  cluster.heal();
  await runAndTear(cluster, follower, 2 * HEARTBEAT_MS);
  scatter(cluster);
  cluster.resume(follower);
  await expectRunning(cluster, follower);
  const what = `${follower}, which is cut off, asks for votes`;
  const request = await nextSent(cluster, follower, 'RequestVote', what);
  cluster.expect(
    request.message.term > term,
    `${follower} had followed ${leader} in term ${term}, and now asks for votes in term ${request.message.term}`,
    request,
  );
}

/** s3 votes for s1, which restarts and stands again. Then the request of s2 for the first term arrives. */
async function learnFromACandidate(
  subject: Subject<Raft>,
  seed: number,
  runAndTear: RunAndTear,
): Promise<void> {
  const cluster = raftCluster(subject, { seed, invariants });
  await askTwice(cluster, async () => {
    restart(cluster, 's1');
    await runAndTear(cluster, 's3', 2 * ELECTION_TIMEOUT_MAX_MS);
    await expectRunning(cluster, 's3');
  });
}

/** The same story, but the crash follows the first write for the next term, and the disk keeps that write whole. */
async function crashBetweenWrites(cluster: RaftCluster): Promise<void> {
  await askTwice(cluster, async () => {
    restart(cluster, 's1');
    cluster.crash('s3', { afterWrite: '', disk: 'kept' });
    for (let ms = 0; ms < 2 * ELECTION_TIMEOUT_MAX_MS && cluster.isUp('s3'); ms += 5)
      await cluster.runFor(5);
    if (!cluster.isUp('s3')) cluster.restart('s3');
  });
  const own = actsOf(cluster, 's3');
  const crash = own.acts.find(({ kind }) => kind === 'crashed');
  const [first, ...later] = sentIn(own, 'RequestVoteReply').filter(
    ({ message }) => message.voteGranted && !message.preVote,
  );
  const second = later.find(
    ({ to, message }) => to !== first?.to && message.term === first?.message.term,
  );
  cluster.expect(
    second === undefined,
    `in term ${first?.message.term}, s3 voted for ${first?.to} (#${first?.event}), and now votes for ${second?.to}. In between, it crashed after its first write for a later term (#${crash?.event})`,
    second,
    'First make C3 pass. Write currentTerm and votedFor in one record. If the vote has a write of its own, a crash may leave the old term with the vote of the new one, or with none.',
  );
}

async function expectRunning(cluster: RaftCluster, server: NodeId): Promise<void> {
  await cluster.runFor(1);
  cluster.expect(
    cluster.isUp(server),
    `${server} restarted, could not read its disk, and stopped`,
    cluster.acts.findLast(({ kind }) => kind === 'started'),
  );
}
