// A scene of part C: a server restarts after a leader has replaced its last entries, by more, as many, or fewer.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { agreeOn, latestLeader, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { safetyInvariants, sameCommandAtAnIndex } from '../invariants.ts';
import { promiseInvariants } from '../kept-promises.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { aConflict, anOverlap, crashAfterEachWrite } from './interrupted-entries.ts';

/** One more than the entries of the next leader: a no-op, perhaps, and a command. */
const MOST_LOST = 3;

export const replacedEntries = labTest<Raft>({
  id: 'C12',
  title: 'entries that replace others are on the disk, even if the log does not grow',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'Write every change of the log. Its length does not tell whether it has changed: an entry may have replaced another one.',
  run: async (subject, { seed }) => {
    for (let lost = 1; lost <= MOST_LOST; lost++) {
      const cluster = raftCluster(subject, { invariants: safetyInvariants });
      const old = await agreeOn(cluster, put('x', 1));
      await replaceAndRestart(cluster, old, lost);
    }
    // No entry has left this leader, so it has to delete its whole log.
    const cluster = raftCluster(subject, { invariants: safetyInvariants });
    const what = 'a server is elected';
    const isElected = (): boolean => latestLeader(cluster) !== undefined;
    await cluster.runUntil(isElected, { withinMs: LEADER_WITHIN_MS, what });
    await replaceAndRestart(cluster, cluster.need(latestLeader(cluster), what), MOST_LOST);
    // The scene has better advice for a server that applies a lost entry.
    const invariants = promiseInvariants.filter((rule) => rule !== sameCommandAtAnIndex);
    const newCluster = (): RaftCluster => raftCluster(subject, { seed, invariants });
    for (const approach of [aConflict, anOverlap(0), anOverlap(7)])
      await crashAfterEachWrite(newCluster, approach);
  },
});

async function replaceAndRestart(cluster: RaftCluster, old: NodeId, lost: number): Promise<void> {
  cutOff(cluster, old);
  for (let count = 1; count <= lost; count++) propose(cluster, old, put('x', `lost ${count}`));
  await agreeOn(cluster, put('x', 2), { by: except(cluster, old) });
  cluster.heal();
  await cluster.runFor(4 * HEARTBEAT_MS);
  // After this entry, the leader has no reason to send the earlier ones again.
  await agreeOn(cluster, put('x', 3));
  cluster.crash(old);
  cluster.restart(old);
  await agreeOn(cluster, put('x', 4));
}
