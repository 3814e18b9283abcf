// Scenes of part D: a follower has a long log of conflicting entries, its snapshot is lost, and heartbeats arrive meanwhile.
//
// Some leaders send entries with every AppendEntries until a follower's log matches. They send an empty one to such a follower
// only while they wait for the reply to a snapshot.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { restart } from '../leaderless.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

/** More entries than the next leader appends. */
const LOST_COMMANDS = 8;

export const aHeartbeatOverAConflict = labTest<Raft>({
  id: 'D55',
  title:
    'while its snapshot is lost, heartbeats neither confirm nor commit a follower’s conflicting entries',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, AppendEntries RPC' },
  guide:
    'First make D9 pass. The rules for AppendEntries also hold for a heartbeat, which has no entries.',
  run: async (subject) => {
    await snapshotEndsInTheConflict(raftCluster(subject));
    await snapshotEndsBeforeTheConflict(raftCluster(subject));
  },
});

async function snapshotEndsInTheConflict(cluster: RaftCluster): Promise<void> {
  const old = await agreeOn(cluster, put('x', 1));
  const oldTerm = Chronicle.of(cluster).latestReign?.term ?? 0;
  await ask(cluster, await replaceLeader(cluster, old), { kind: 'take-snapshot' });
  const own = await rejoinWithoutSnapshot(cluster, old);
  const requests = gotIn(own, 'AppendEntries');
  // Only a request that begins in the old term can match, or bring entries that a later request matches.
  if (requests.some(({ message }) => message.prevLogTerm <= oldTerm)) return;
  const accepted = sentIn(own, 'AppendEntriesReply').find(({ message }) => message.success);
  const request = requests.findLast(({ event }) => event <= (accepted?.event ?? 0));
  if (request === undefined) return;
  const { prevLogIndex, prevLogTerm, entries } = request.message;
  cluster.expect(
    false,
    `${old} accepted ${entries.length === 0 ? 'a heartbeat' : 'entries'} with prevLogIndex ${prevLogIndex} and prevLogTerm ${prevLogTerm} (#${request.event}), but it has got no entry and no snapshot of a term after ${oldTerm}`,
    accepted,
    'Refuse an AppendEntries unless termAt(log, prevLogIndex) is its prevLogTerm. That holds for a heartbeat, too: its reply acknowledges the log up to prevLogIndex, and its leaderCommit commits that log.',
  );
}

async function snapshotEndsBeforeTheConflict(cluster: RaftCluster): Promise<void> {
  const old = await agreeOn(cluster, put('x', 1));
  const others = except(cluster, old);
  for (const server of others) await ask(cluster, server, { kind: 'take-snapshot' });
  // The third leader begins inside the conflict, and goes back over the whole first term, which is in its snapshot.
  restart(cluster, await replaceLeader(cluster, old));
  await agreeOn(cluster, put('x', 3), { by: others });
  const own = await rejoinWithoutSnapshot(cluster, old);
  const applied = cluster
    .outputs('applied')
    .find(({ node, data }) => node === old && data.command.key === 'lost');
  const request = gotIn(own, 'AppendEntries').findLast(
    ({ event }) => event <= (applied?.event ?? 0),
  );
  if (applied === undefined || request === undefined) return;
  const { prevLogIndex, entries, leaderCommit } = request.message;
  const end = prevLogIndex + entries.length;
  // A server that has kept a conflicting entry before that end has another mistake, which B17 and D9 judge.
  if (applied.data.index <= end) return;
  cluster.expect(
    false,
    `${old} applied ${told(applied.data.command)} at index ${applied.data.index}, which no other server has. The last AppendEntries that it got (#${request.event}) has leaderCommit ${leaderCommit}, and ends at index ${end}`,
    applied,
    'commitIndex is at most prevLogIndex + entries.length of the message, also of a heartbeat. Later entries of your log may be those of an earlier leader.',
  );
}

/** Cuts a leader off, gives it commands that it cannot commit, and returns the next leader. */
function replaceLeader(cluster: RaftCluster, old: NodeId): Promise<NodeId> {
  stopClock(cluster, old);
  cutOff(cluster, old);
  for (let number = 0; number < LOST_COMMANDS; number++) propose(cluster, old, put('lost', number));
  return agreeOn(cluster, put('x', 2), { by: except(cluster, old) });
}

/** Heals the network for a few heartbeats, except for snapshots. Returns what the server has done meanwhile. */
async function rejoinWithoutSnapshot(
  cluster: RaftCluster,
  server: NodeId,
): Promise<ReturnType<typeof actsOf>> {
  lose(cluster, { message: 'InstallSnapshot' });
  // A snapshot that is under way still meets the cut.
  await cluster.runFor(10);
  cluster.heal();
  lose(cluster, { message: 'InstallSnapshot' });
  const healed = cluster.eventCount;
  await cluster.runFor(4 * HEARTBEAT_MS);
  return actsOf(cluster, server, healed);
}
