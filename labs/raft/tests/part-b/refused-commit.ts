// A scene of part B: a follower with entries of an old leader refuses a high leaderCommit. The next message that it accepts
// may end before that index.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, leaderOf, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { msUntil } from '../held-requests.ts';
import { safetyInvariants as invariants } from '../invariants.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

/** Longer than a new leader needs to commit the commands and to say so. */
const LATE_MS = 10 * HEARTBEAT_MS;

const COMMANDS = [put('x', 2), put('x', 3)];

export async function aRefusalCommitsNothing(subject: Subject<Raft>): Promise<void> {
  for (const repair of [lateFirstHeartbeat, thirdLeader]) {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const old = await agreeOn(cluster, put('x', 1));
    await repair(cluster, old);
    cluster.heal();
    cluster.resume(old);
    await agreeOn(cluster, put('x', 4));
    if (cluster.outputs('snapshot-installed').length > 0) continue;
    for (const command of COMMANDS) {
      cluster.expect(
        Chronicle.of(cluster).appliersOf(command).has(old),
        `${old} has left out ${told(command)}, and applied a later command`,
        cluster.outputs('applied').findLast(({ node }) => node === old),
        'Apply each entry after lastApplied up to commitIndex. commitIndex never passes the end of an AppendEntries that you have accepted.',
      );
    }
  }
}

/** For a leader that moves nextIndex on when it sends: its later heartbeats overtake its first one. */
async function lateFirstHeartbeat(cluster: RaftCluster, old: NodeId): Promise<void> {
  lose(cluster, { from: old });
  takeLostCommands(cluster, old);
  const late = { message: 'AppendEntries', to: old, verdict: 'delay', byMs: LATE_MS } as const;
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...late });
  const by = except(cluster, old);
  await leaderOf(cluster, { among: by });
  const arrivedMs = cluster.nowMs + LATE_MS + HEARTBEAT_MS;
  for (const command of COMMANDS) await agreeOn(cluster, command, { by });
  cluster.heal();
  lose(cluster, { from: old });
  await cluster.runFor(msUntil(cluster, arrivedMs));
}

/** For a leader that sends few entries after a refusal: it is elected with the commands in its log. */
async function thirdLeader(cluster: RaftCluster, old: NodeId): Promise<void> {
  cutOff(cluster, old);
  takeLostCommands(cluster, old);
  const by = except(cluster, old);
  for (const command of COMMANDS) await agreeOn(cluster, command, { by });
  const second = await leaderOf(cluster, { among: by });
  cutOff(cluster, second);
  await leaderOf(cluster, { among: except(cluster, old, second) });
  cluster.heal();
  cutOff(cluster, second);
  await cluster.runFor(2 * HEARTBEAT_MS);
}

/** The leader's clock stops, too, so that it begins no election. */
function takeLostCommands(cluster: RaftCluster, leader: NodeId): void {
  for (let count = 0; count < 4; count++) propose(cluster, leader, put('lost', count));
  stopClock(cluster, leader);
}
