// Scenes of parts C and D: a server acknowledges an entry and restarts. Its next RequestVote shows which log it has read
// from its disk. No leader reaches the server before that, because a leader would repair the log.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { unsyncedEntry } from '../causes/unsynced-entries.ts';
import { agreeOn, ask, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { carries, put, told } from '../commands.ts';
import { replicate, runUntilSeen } from '../entries.ts';
import { SYNC_WITHIN_MS } from '../late-sync.ts';
import { restart } from '../leaderless.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { cutOff, except, type RaftAct, raftCluster, type RaftCluster } from '../raft-cluster.ts';

/** The place of an entry in a log. */
interface Place {
  readonly index: number;
  readonly term: number;
}

/** A server's promise to keep an entry. */
interface Acknowledgement extends Place {
  readonly command: Command;
  readonly server: NodeId;
  readonly event: number;
}

/** The place of a command in the latest AppendEntries that had it. */
function placeOf(cluster: RaftCluster, command: Command): Place {
  const places = cluster.acts.flatMap((act) => {
    if (act.kind !== 'sent' || act.message.kind !== 'AppendEntries') return [];
    const { prevLogIndex, entries } = act.message;
    return entries.flatMap((entry, at) =>
      entry.kind === 'command' && told(entry.command) === told(command)
        ? [{ index: prevLogIndex + 1 + at, term: entry.term }]
        : [],
    );
  });
  return cluster.need(places.at(-1), `no AppendEntries had ${told(command)}`);
}

/** Lets time pass until a server has acknowledged a command, as an entry or in a snapshot. */
async function untilAcknowledged(
  cluster: RaftCluster,
  server: NodeId,
  command: Command,
): Promise<Acknowledgement> {
  const what = `${server} acknowledges ${told(command)}`;
  const sends = (act: RaftAct): boolean =>
    act.kind === 'sent' && act.message.kind === 'AppendEntries' && carries(act.message, command);
  if (!cluster.acts.some(sends))
    await runUntilSeen(cluster, sends, { withinMs: LEADER_WITHIN_MS, what });
  const place = placeOf(cluster, command);
  const acknowledges = (act: RaftAct): boolean =>
    act.kind === 'sent' &&
    act.node === server &&
    'matchIndex' in act.message &&
    act.message.term >= place.term &&
    act.message.matchIndex >= place.index;
  if (!cluster.acts.some(acknowledges)) {
    await runUntilSeen(cluster, acknowledges, { withinMs: LEADER_WITHIN_MS, what });
  }
  const { event } = cluster.need(cluster.acts.find(acknowledges), what);
  return { ...place, command, server, event };
}

/** Restarts a server alone. Its log must be at least as up-to-date as the entry that it has acknowledged (§5.4.1). */
async function expectAfterRestart(
  cluster: RaftCluster,
  { command, server, event, index, term }: Acknowledgement,
  advice?: string,
): Promise<void> {
  cutOff(cluster, server);
  cluster.crash(server, { disk: 'synced' });
  // Messages to the server may still be under way.
  await cluster.runFor(10);
  cluster.restart(server);
  const what = `${server}, which is cut off, asks for votes`;
  const request = await nextSent(cluster, server, 'RequestVote', what);
  const { lastLogIndex, lastLogTerm } = request.message;
  const unsynced = unsyncedEntry(cluster, server, command, event);
  const conflict =
    lastLogIndex > index
      ? ': it has kept entries that conflict, or the restart has brought them back'
      : '';
  cluster.expect(
    lastLogTerm > term || (lastLogTerm === term && lastLogIndex >= index),
    `${server} acknowledged an entry of term ${term} at index ${index} (#${event}), restarted, and now says that its log ends with an entry of term ${lastLogTerm} at index ${lastLogIndex}${unsynced?.words ?? conflict}`,
    request,
    unsynced?.advice ?? advice,
  );
}

/** Cuts a leader off with more entries than the others append, while these commit `command`. Returns that leader. */
async function leaveWithOldEntries(cluster: RaftCluster, command: Command): Promise<NodeId> {
  const old = await agreeOn(cluster, put('x', 1));
  cutOff(cluster, old);
  for (let count = 0; count < 8; count++) propose(cluster, old, put('lost', count));
  await agreeOn(cluster, command, { by: except(cluster, old) });
  return old;
}

const afterAConflict = labTest<Raft>({
  id: 'C13',
  title: 'entries that a follower has deleted do not come back with a restart',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'Write the deletion, too, and repeat it in onStart: an entry that replaces another one deletes all entries after it. With the old entries at its end, a log looks older than it is, and the server votes for a candidate that lacks committed entries.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const old = await leaveWithOldEntries(cluster, put('x', 2));
    cluster.heal();
    await expectAfterRestart(cluster, await untilAcknowledged(cluster, old, put('x', 2)));
  },
});

const afterACopy = labTest<Raft>({
  id: 'C14',
  title: 'a follower that gets an entry twice has all that it acknowledged on its disk',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'Acknowledge an entry only when it is synced. If you sync later than you write, a message that writes nothing may still name entries that wait for the sync: its reply has to wait, too.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [follower = ''] = except(cluster, leader);
    const twice = { message: 'AppendEntries', to: follower, verdict: 'duplicate' } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...twice });
    await replicate(cluster, leader, put('x', 2), [follower]);
    await expectAfterRestart(cluster, await untilAcknowledged(cluster, follower, put('x', 2)));
    await restartAfterALateCopy(raftCluster(subject, { invariants: contractInvariants }));
    await restartAfterAHeartbeat(raftCluster(subject, { invariants: contractInvariants }));
  },
});

/** A follower gets these commands and the next heartbeat in one instant. Returns it before a timer can sync them. */
async function deliverAtOnce(cluster: RaftCluster, commands: readonly Command[]): Promise<NodeId> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [follower = ''] = except(cluster, leader);
  holdLink(cluster, leader, follower);
  for (const command of commands) propose(cluster, leader, command);
  await cluster.runFor(HEARTBEAT_MS + 2 * SYNC_WITHIN_MS);
  cluster.heal();
  await cluster.runFor(0.1);
  return follower;
}

async function restartAfterAHeartbeat(cluster: RaftCluster): Promise<void> {
  const follower = await deliverAtOnce(cluster, [put('x', 2)]);
  await expectAfterRestart(cluster, await untilAcknowledged(cluster, follower, put('x', 2)));
}

/** Each draw lets other unsynced writes survive. */
const DRAWS = 12;

export const aGapInTheJournal = labTest<Raft>({
  id: 'C26',
  title: 'a record that follows a lost one does not come back with a later restart',
  reading: { work: 'ongaro-2014', section: '§3.8' },
  guide:
    'First make C14 and C16 pass. A crash may lose an unsynced record and keep a later one. In onStart, stop at the gap, delete all records after it, and sync, as readJournal does. Otherwise new records close the gap, and the next restart reads the old ones, too.',
  run: async (subject) => {
    for (let draw = 0; draw < DRAWS; draw++) {
      const cluster = raftCluster(subject, { invariants: contractInvariants });
      const earlier = [2, 3, 4, 5, 6].map((value) => put('x', value));
      const last = put('x', 7);
      const follower = await deliverAtOnce(cluster, [...earlier, last]);
      cluster.inject({
        kind: 'crash',
        atMs: cluster.nowMs,
        node: follower,
        disk: 'reordered',
        draw,
      });
      cluster.restart(follower);
      const acknowledgement = await untilAcknowledged(cluster, follower, last);
      await expectAfterRestart(cluster, acknowledgement);
    }
  },
});

/** The first message with an entry arrives when the follower has that entry, and a later one. */
async function restartAfterALateCopy(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [follower = ''] = except(cluster, leader);
  const byMs = 2 * ELECTION_TIMEOUT_MAX_MS;
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, to: follower, verdict: 'delay', byMs });
  propose(cluster, leader, put('x', 2));
  await runUntilSeen(
    cluster,
    (act) =>
      act.kind === 'sent' &&
      act.to === follower &&
      act.message.kind === 'AppendEntries' &&
      carries(act.message, put('x', 2)),
    { withinMs: LEADER_WITHIN_MS, what: `${leader} sends ${told(put('x', 2))} to ${follower}` },
  );
  cluster.heal();
  // A leader acknowledges nothing.
  if ((await agreeOn(cluster, put('x', 3))) === follower) return;
  await cluster.runFor(byMs);
  await expectAfterRestart(
    cluster,
    await untilAcknowledged(cluster, follower, put('x', 3)),
    'A late AppendEntries brought an entry that the follower had already. It deletes nothing, in memory or when onStart reads the journal. Write and sync only the entries that change your log.',
  );
}

const afterItsOwnSnapshot = labTest<Raft>({
  id: 'D23',
  title: 'a server that takes a snapshot keeps the entries after it on its disk',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'restartJournal(…) deletes all earlier records, also those of entries that are not applied yet. Write the entries after lastApplied into the record of the snapshot.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [follower = ''] = except(cluster, leader);
    await replicate(cluster, leader, put('x', 2), [follower]);
    // The follower does not learn that the entry is committed.
    lose(cluster, { to: follower });
    const acknowledgement = await untilAcknowledged(cluster, follower, put('x', 2));
    await ask(cluster, follower, { kind: 'take-snapshot' });
    await expectAfterRestart(cluster, acknowledgement);
    // The leader goes on without the follower, so the follower cannot be elected.
    await agreeOn(cluster, put('x', 3), { by: except(cluster, follower) });
    cluster.heal();
    await expectAfterRestart(
      cluster,
      await untilAcknowledged(cluster, follower, put('x', 3)),
      'The first restart kept the log, and the second did not. Write and sync the entries that follow a snapshot, also after a restart. In onStart, read the snapshot, and then repeat all later records.',
    );
    await snapshotAfterARestart(raftCluster(subject, { invariants: contractInvariants }));
  },
});

/** The entry after the snapshot was written in the follower's previous life. */
async function snapshotAfterARestart(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [follower = ''] = except(cluster, leader);
  await replicate(cluster, leader, put('x', 2), [follower]);
  for (const server of except(cluster, leader)) cluster.cutOneWay(server, leader);
  const acknowledgement = await untilAcknowledged(cluster, follower, put('x', 2));
  restart(cluster, follower);
  // A heartbeat commits the first entry again, and not the second.
  await cluster.runFor(HEARTBEAT_MS + SYNC_WITHIN_MS);
  await ask(cluster, follower, { kind: 'take-snapshot' });
  await cluster.runFor(SYNC_WITHIN_MS);
  await expectAfterRestart(
    cluster,
    acknowledgement,
    'The server restarted, took a snapshot, and restarted again. A snapshot also keeps the later entries that onStart has read. If a field decides which records you delete, rebuild it in onStart.',
  );
}

const afterAnInstallation = labTest<Raft>({
  id: 'D24',
  title: 'entries that conflict with a snapshot do not come back with a restart',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'If your entry at lastIncludedIndex has another term, discard the whole log: in memory and on the disk. Write only the entries that you keep into the record of the snapshot.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const old = await leaveWithOldEntries(cluster, put('x', 2));
    for (const server of except(cluster, old)) {
      await ask(cluster, server, { kind: 'take-snapshot' });
    }
    // Messages with the entry may still be under way.
    await cluster.runFor(10);
    cluster.heal();
    await expectAfterRestart(cluster, await untilAcknowledged(cluster, old, put('x', 2)));
  },
});

export const restartedLogs: Readonly<Record<'C' | 'D', readonly LabTest[]>> = {
  C: [afterAConflict, afterACopy],
  D: [afterItsOwnSnapshot, afterAnInstallation],
};
