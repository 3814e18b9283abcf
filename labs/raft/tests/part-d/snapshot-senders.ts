// Scenes of part D about the leader that sends a snapshot: what it sends, to whom, and what it concludes (Figure 13).

import { invariant, labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { append, put } from '../commands.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { crown } from '../reigns.ts';
import { noSnapshot } from '../causes/snapshot-causes.ts';
import { stopClock } from '../stopped-clocks.ts';

/** State Machine Safety for one case: the store came from a server that had itself installed a snapshot. */
const passedOnStoresAreWhole = invariant<Raft>(
  'a server sends the state of the snapshot that it has installed',
  (report) => {
    const results = new Map<number, string>();
    const installers = new Set<NodeId>();
    const senders = new Map<NodeId, { readonly from: NodeId; readonly event: number }>();
    return (act) => {
      if (act.kind === 'delivered' && act.message.kind === 'InstallSnapshot') {
        if (installers.has(act.from)) senders.set(act.node, { from: act.from, event: act.event });
      }
      if (act.kind !== 'output') return;
      if (act.output === 'snapshot-installed') installers.add(act.node);
      if (act.output !== 'applied') return;
      const { index, result } = act.data;
      const first = results.get(index) ?? result;
      results.set(index, first);
      const sender = senders.get(act.node);
      if (sender === undefined || result === first) return;
      report(
        `${sender.from} installed a snapshot, and later sent one to ${act.node}, which got it at #${sender.event}. Now ${act.node} applies index ${index} with the result '${result}', where the others had '${first}'`,
      );
    };
  },
  {
    advice:
      'A snapshot that you install becomes your own snapshot. Keep a copy of its state with its index and its term, and send that copy when you lead: neither your earlier snapshot nor the present store.',
  },
);

const invariants = [passedOnStoresAreWhole, ...contractInvariants];

/** These servers commit a command and take snapshots. Returns their leader. */
async function commitAndDiscard(
  cluster: RaftCluster,
  value: string,
  by: readonly NodeId[],
): Promise<NodeId> {
  const leader = await agreeOn(cluster, append('x', value), { by });
  for (const server of by) await ask(cluster, server, { kind: 'take-snapshot' });
  // Messages with the entry may still be under way.
  await cluster.runFor(10);
  return leader;
}

const passedOn = labTest<Raft>({
  id: 'D25',
  title: 'a server that has installed a snapshot can lead, and send it to another one',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'A snapshot that you install becomes your own snapshot. Keep its state, its index and its term, and send these when you lead.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const [first, second] = ['s4', 's5'];
    await cluster.runFor(1);
    for (const server of [first, second]) cluster.crash(server);
    await commitAndDiscard(cluster, 'a', except(cluster, first, second));
    cluster.restart(first);
    const leader = await agreeOn(cluster, append('x', 'b'), { by: except(cluster, second) });
    const [voter = ''] = except(cluster, leader, first, second);
    cluster.restart(second);
    if (leader !== first) await crown(cluster, first, [voter, second]);
    await agreeOn(cluster, append('x', 'c'), { by: [first, voter, second] });
  },
});

const lostOrOvertaken = labTest<Raft>({
  id: 'D26',
  title: 'a follower catches up if a snapshot is lost, or the leader takes a newer one meanwhile',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'Raise matchIndex only to the matchIndex of the reply: not when you send the snapshot, and not to the index of the snapshot that you have by then. If no reply comes, send the snapshot again.',
  run: async (subject) => {
    for (const isLost of [true, false]) {
      const cluster = raftCluster(subject, { invariants });
      const behind = 's3';
      await cluster.runFor(1);
      cluster.crash(behind);
      const leader = await commitAndDiscard(cluster, 'a', except(cluster, behind));
      cluster.restart(behind);
      if (isLost) {
        const first = { message: 'InstallSnapshot', nth: 1, verdict: 'drop' } as const;
        cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...first });
      } else {
        const what = `${behind} gets the snapshot of ${leader}, and replies`;
        await nextSent(cluster, behind, 'InstallSnapshotReply', what, () =>
          noSnapshot(cluster, leader, behind),
        );
        holdLink(cluster, behind, leader);
        lose(cluster, { to: behind });
        await commitAndDiscard(cluster, 'b', except(cluster, behind));
        cluster.heal();
      }
      await agreeOn(cluster, append('x', 'c'));
    }
  },
});

const toAnOldLeader = labTest<Raft>({
  id: 'D27',
  title: 'a leader that gets a snapshot of a later term steps down',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, Rules for Servers' },
  guide:
    'InstallSnapshot may be the first message of a later term that reaches you. Take its term and become a follower, as for every other message.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const old = await agreeOn(cluster, append('x', 'a'));
    // With its clock stopped, the old leader does not notice that it has lost its majority.
    stopClock(cluster, old);
    cutOff(cluster, old);
    const waiting = propose(cluster, old, put('y', 'lost'));
    await commitAndDiscard(cluster, 'b', except(cluster, old));
    cluster.heal();
    // Only a snapshot reaches the old leader. A new leader that waits for a refusal first sends none, which is right, too.
    for (const message of ['AppendEntries', 'AppendEntriesReply', 'RequestVote'] as const) {
      lose(cluster, { to: old, message });
    }
    cluster.resume(old);
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    cluster.heal();
    await agreeOn(cluster, append('x', 'c'));
    cluster.expect(
      waiting.answered,
      `${old} no longer leads, and has not answered the command that waited while it led`,
      waiting,
      "Step down in one way for every message of a later term, InstallSnapshot too: answer each waiting command with { kind: 'deposed' }.",
    );
  },
});

export const snapshotSenders: readonly LabTest[] = [passedOn, lostOrOvertaken, toAnOldLeader];
