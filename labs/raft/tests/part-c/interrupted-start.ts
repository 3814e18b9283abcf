// Scenes of part C: a server crashes again while it recovers from a crash.

import { explained, labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { afterAVote } from '../between-votes.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { expectLogReaches } from '../log-end.ts';
import { except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';

/** Enough for a timer, the sync of readJournal, and two writes. */
const MOST_EFFECTS = 4;

const guide =
  'First make C17 and C20 pass. A crash may strike inside onStart, too. If onStart calls restartJournal(…), that one record has currentTerm, votedFor and the whole log.';

const anInterruptedStart = labTest<Raft>({
  id: 'C21',
  title: 'a server that crashes inside onStart keeps its log and its vote',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide,
  run: async (subject) => {
    for (let effects = 1; effects <= MOST_EFFECTS; effects++) {
      await afterAnEntry(raftCluster(subject, { invariants }), effects);
      const cluster = raftCluster(subject, { invariants });
      await afterAVote(cluster, (voter) => crashInStart(cluster, voter, effects));
    }
  },
});

// The rule against two votes has advice that says nothing about a crash in onStart.
export const interruptedStart = explained<Raft>([anInterruptedStart], (_cluster, { sentence }) =>
  sentence.includes('and now votes for') ? { advice: guide } : undefined,
);

async function crashInStart(
  cluster: RaftCluster,
  server: NodeId,
  afterEffects: number,
): Promise<void> {
  cluster.crash(server);
  cluster.crash(server, { afterEffects, evenIfDown: true, disk: 'kept' });
  cluster.restart(server);
  await cluster.runFor(1);
  // A server whose start had fewer effects is still up.
  if (cluster.isUp(server)) cluster.crash(server, { disk: 'kept' });
  cluster.restart(server);
}

async function afterAnEntry(cluster: RaftCluster, effects: number): Promise<void> {
  const [follower = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
  // A server may sync a little later.
  await cluster.runFor(HEARTBEAT_MS);
  const index = cluster.outputs('applied').at(-1)?.data.index ?? 0;
  scatter(cluster);
  await crashInStart(cluster, follower, effects);
  const start = cluster.acts.findLast(({ kind }) => kind === 'started')?.event;
  const because = `${follower} applied index ${index}, crashed, crashed again at its start (#${start})`;
  await expectLogReaches(cluster, follower, index, because);
}
