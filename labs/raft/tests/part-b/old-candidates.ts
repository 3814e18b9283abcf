// Scenes of part B: only the server with the older log can ask for votes (§5.4.1).

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

/** This outweighs one term in `term * 100 + index`. */
const LOST_COMMANDS = 120;

/** Commits commands without `stale`, which is cut off. Then `stale` meets a server that has them. */
async function expectNotElected(cluster: RaftCluster, stale: NodeId): Promise<void> {
  const by = except(cluster, stale);
  for (const value of [1, 2, 3]) await agreeOn(cluster, put('y', value), { by });
  const leader = await agreeOn(cluster, put('y', 4), { by });
  const [voter = ''] = except(cluster, stale, leader);
  cluster.heal();
  cutOff(cluster, leader);
  const fromMs = cluster.nowMs;
  cluster.inject({
    kind: 'rule',
    atMs: fromMs,
    message: 'RequestVote',
    from: voter,
    verdict: 'drop',
  });
  const elected = () =>
    cluster.outputs('elected').find(({ node, atMs }) => node === stale && atMs > fromMs);
  // The run ends before the new leader breaks a rule whose advice is more general.
  await cluster.runUntil(
    () => elected() !== undefined || cluster.nowMs >= fromMs + LEADER_WITHIN_MS,
    {
      withinMs: 2 * LEADER_WITHIN_MS,
      what: 'the servers keep asking for votes',
    },
  );
  const election = elected();
  const request = cluster
    .delivered(({ node, event }) => node === voter && event < (election?.event ?? 0))
    .findLast(({ message }) => message.kind === 'RequestVote');
  cluster.expect(
    election === undefined,
    `${stale} was elected, although it lacks the four commands for y that its only voter ${voter} has applied`,
    request ?? election,
  );
}

export const oldCandidates = labTest<Raft>({
  id: 'B38',
  title: 'an older log loses the election, however many digits its last index has',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.4.1' },
  guide:
    'First make B7 pass. Compare the terms of the last entries, and if they are equal, their indexes. Use two comparisons of numbers: a sum, a text or a list such as [term, index] has another order.',
  run: async (subject) => {
    // The shorter log ends below index 10, and the others above it.
    const short = raftCluster(subject, { invariants });
    for (let value = 1; value < 7; value++) await agreeOn(short, put('x', value));
    const [follower = ''] = except(short, await agreeOn(short, put('x', 7)));
    cutOff(short, follower);
    await expectNotElected(short, follower);

    const long = raftCluster(subject, { invariants });
    const leader = await agreeOn(long, put('x', 1));
    cutOff(long, leader);
    for (let value = 0; value < LOST_COMMANDS; value++) propose(long, leader, put('x', 'lost'));
    await expectNotElected(long, leader);
  },
});
