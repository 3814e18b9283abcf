// A scene of part D: at the last index of a snapshot, its receiver has an entry of a later term, as S5 has in Figure 8.
//
// Such a snapshot ends between two commits of a leader. A follower gets there only if the leader limits the entries in a message.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { BACKLOG_WITHIN_MS as withinMs } from '../backlog.ts';
import { actsOf, gotIn } from '../causes/steps.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { restart } from '../leaderless.ts';
import { nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';
import { crown } from '../reigns.ts';

/** More entries than a leader with a limit of 64 sends in one message. */
const BACKLOG = 70;

export const aConflictOfALaterTerm = labTest<Raft>({
  id: 'D44',
  title: 'a snapshot also replaces a log that has a later term at its last index',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'Keep the entries after a snapshot only if your entry at lastIncludedIndex has exactly lastIncludedTerm. A later term there is a conflict, too.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const first = await agreeOn(cluster, put('x', 1));
    const [rival = '', sender = '', ...voters] = except(cluster, first);
    cluster.crash(sender);
    await appendAndCrash(cluster, first, 'kept');
    await crown(cluster, rival, voters);
    const lostTerm = Chronicle.of(cluster).latestReign?.term ?? 0;
    await appendAndCrash(cluster, rival, 'lost');
    cluster.restart(first);
    await crown(cluster, first, voters);
    cluster.heal();
    await agreeOn(cluster, put('x', 2), { by: [first, ...voters], withinMs });
    // A leader need not sync entries that no follower has acknowledged.
    if (Chronicle.of(cluster).appliersOf(put('kept', 0)).size === 0) return;
    await snapshotWhileCatchingUp(cluster, sender);
    restart(cluster, await agreeOn(cluster, put('x', 3), { by: except(cluster, rival), withinMs }));
    await crown(cluster, sender, voters);
    cluster.heal();
    cluster.restart(rival);
    await expectLogReplaced(cluster, rival, lostTerm);
  },
});

async function appendAndCrash(cluster: RaftCluster, leader: NodeId, key: string): Promise<void> {
  scatter(cluster);
  for (let number = 0; number < BACKLOG; number++) propose(cluster, leader, put(key, number));
  // A server may sync a little later.
  await cluster.runFor(HEARTBEAT_MS);
  cluster.crash(leader);
  // A cut takes a message only when it arrives.
  await cluster.runFor(10);
}

async function snapshotWhileCatchingUp(cluster: RaftCluster, server: NodeId): Promise<void> {
  const command = put('kept', 0);
  cluster.restart(server);
  await cluster.runUntil(
    () =>
      Chronicle.of(cluster).appliersOf(command).has(server) ||
      cluster.outputs('snapshot-installed').length > 0,
    { withinMs, what: `${server} applies ${told(command)}` },
  );
  await ask(cluster, server, { kind: 'take-snapshot' });
}

async function expectLogReplaced(
  cluster: RaftCluster,
  server: NodeId,
  lostTerm: number,
): Promise<void> {
  await runUntilSeen(
    cluster,
    (act) => act.kind === 'sent' && act.node === server && 'matchIndex' in act.message,
    { withinMs, what: `${server} accepts entries or a snapshot of the new leader` },
  );
  const installed = cluster.outputs('snapshot-installed').find(({ node }) => node === server);
  const [got] = gotIn(actsOf(cluster, server), 'InstallSnapshot');
  if (installed === undefined || got === undefined) return;
  cutOff(cluster, server);
  const asked = await nextSent(
    cluster,
    server,
    'RequestVote',
    `${server}, which is cut off, asks for votes`,
  );
  const { lastIncludedIndex, lastIncludedTerm } = got.message;
  cluster.expect(
    asked.message.lastLogTerm !== lostTerm,
    `${server} installed a snapshot that ends at index ${lastIncludedIndex} with term ${lastIncludedTerm} (#${got.event}), which its log did not have there. It says that its log still ends with an entry of term ${lostTerm} at index ${asked.message.lastLogIndex}`,
    asked,
  );
}
