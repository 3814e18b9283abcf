// Scenes of part C: a server crashes again while it recovers from a crash.

import {
  explained,
  forEachInterruptedStart,
  type InterruptStart,
  labTest,
} from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { afterAVote } from '../between-votes.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { expectLogReaches } from '../log-end.ts';
import { except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';

const guide =
  'First make C17 and C20 pass. A crash may strike inside onStart, too. If onStart calls restartJournal(…), that one record has currentTerm, votedFor and the whole log.';

const anInterruptedStart = labTest<Raft>({
  id: 'C21',
  title: 'a server that crashes inside onStart keeps its log and its vote',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide,
  run: (subject) =>
    forEachInterruptedStart(async (interrupt) => {
      await afterAnEntry(raftCluster(subject, { invariants }), interrupt);
      const cluster = raftCluster(subject, { invariants });
      await afterAVote(cluster, (voter) => interrupt(cluster, voter));
    }),
});

// The rule against two votes has advice that says nothing about a crash in onStart.
export const interruptedStart = explained<Raft>([anInterruptedStart], (_cluster, { sentence }) =>
  sentence.includes('and now votes for') ? { advice: guide } : undefined,
);

async function afterAnEntry(cluster: RaftCluster, interrupt: InterruptStart): Promise<void> {
  const [follower = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
  // A server may sync a little later.
  await cluster.runFor(HEARTBEAT_MS);
  const index = cluster.outputs('applied').at(-1)?.data.index ?? 0;
  scatter(cluster);
  await interrupt(cluster, follower);
  const start = cluster.acts.filter(({ kind }) => kind === 'started').at(-2)?.event;
  const because = `${follower} applied index ${index}, crashed, crashed again at its start (#${start})`;
  await expectLogReaches(cluster, follower, index, because);
}
