// Scenes of part D: a server crashes while it takes a snapshot, and has promised more than the snapshot covers.

import { explained, labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { afterAVote } from '../between-votes.ts';
import { agreeOn, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { carries, put, told } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { expectLogReaches } from '../log-end.ts';
import { except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';

/** Enough for two writes with their syncs. */
const MOST_EFFECTS = 4;

const guide =
  'restartJournal(…) replaces all earlier records, and a crash may follow it at once. So its one record has the snapshot, currentTerm, votedFor and the entries after the snapshot. A second record comes too late.';

const anInterruptedSnapshot = labTest<Raft>({
  id: 'D37',
  title: 'a server that crashes while it takes a snapshot keeps its vote and its later entries',
  reading: { work: 'ongaro-2014', section: '§5.1.3, Implementation concerns' },
  guide,
  run: async (subject, { seed }) => {
    for (let effects = 1; effects <= MOST_EFFECTS; effects++) {
      await afterAnEntry(raftCluster(subject, { invariants }), effects);
      const cluster = raftCluster(subject, { seed: seed + effects, invariants });
      await afterAVote(cluster, (voter) => crashInSnapshot(cluster, voter, effects));
    }
  },
});

// The rule against two votes has advice that says nothing about snapshots.
export const interruptedSnapshot = explained<Raft>(
  [anInterruptedSnapshot],
  (cluster, { sentence }) =>
    cluster.operations.some(({ request }) => request.kind === 'take-snapshot') &&
    sentence.includes('and now votes for')
      ? { advice: `First make C17 and D11 pass. ${guide}` }
      : undefined,
);

/** Crashes a server after some effects of take-snapshot, and restarts it. The disk keeps all writes up to there. */
async function crashInSnapshot(
  cluster: RaftCluster,
  server: NodeId,
  afterEffects: number,
): Promise<void> {
  cluster.crash(server, { afterEffects, ignoreTimers: true, disk: 'kept' });
  cluster.request(server, { kind: 'take-snapshot' });
  await cluster.runFor(1);
  // A server whose handler had fewer effects is still up.
  cluster.crash(server, { disk: 'kept' });
  cluster.restart(server);
}

async function afterAnEntry(cluster: RaftCluster, effects: number): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [follower = ''] = except(cluster, leader);
  const command = put('x', 2);
  propose(cluster, leader, command);
  let index = Infinity;
  await runUntilSeen(
    cluster,
    (act) => {
      if (act.node !== follower || (act.kind !== 'delivered' && act.kind !== 'sent')) return false;
      const { message } = act;
      if (message.kind === 'AppendEntries' && carries(message, command))
        index = message.prevLogIndex + message.entries.length;
      return 'matchIndex' in message && message.matchIndex >= index;
    },
    { withinMs: LEADER_WITHIN_MS, what: `${follower} acknowledges ${told(command)}` },
  );
  const because = `${follower} acknowledged index ${index} (#${cluster.eventCount}), was asked for a snapshot, crashed`;
  scatter(cluster);
  await crashInSnapshot(cluster, follower, effects);
  await expectLogReaches(cluster, follower, index, because);
}
