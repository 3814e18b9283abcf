// A scene of part E2: a snapshot arrives late, and the follower's log has a configuration after the snapshot's end.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, latestLeader, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { replicate } from '../entries.ts';
import { holdLink, lose } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

/** The delay of the entries: longer than the leader needs to find out that it has to send a snapshot. */
const LATE_MS = 2 * ELECTION_TIMEOUT_MAX_MS;

/** A leader may send entries and snapshots only with its heartbeats, and may need a refusal first. */
const SENT_WITHIN_MS = 3 * HEARTBEAT_MS;

const hasConfiguration = (message: Raft['message']): boolean =>
  message.kind === 'AppendEntries' && message.entries.some(({ kind }) => kind === 'members');

/** Lets time pass until such a message has been sent to a server, or the time limit is over. */
async function untilSent(
  cluster: RaftCluster,
  server: NodeId,
  isWanted: (message: Raft['message']) => boolean,
): Promise<void> {
  const untilMs = cluster.nowMs + SENT_WITHIN_MS;
  const isSent = (): boolean =>
    cluster.sent(({ to, message }) => to === server && isWanted(message)).length > 0;
  while (!isSent() && cluster.nowMs < untilMs) await cluster.runFor(1);
}

export const aConfigurationAfterASnapshot = labTest<Raft>({
  id: 'E2.23',
  title: 'a configuration that a follower keeps after a snapshot still counts',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'After you install a snapshot, look for a configuration in the entries that you keep. Use the members of the snapshot only if there is none.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 4, invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [follower = '', other = '', removed = ''] = except(cluster, leader);
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.crash(removed);
    for (const server of [follower, other]) stopClock(cluster, server);
    const slowly = { kind: 'rule', to: follower, verdict: 'delay', byMs: LATE_MS } as const;
    cluster.inject({ ...slowly, atMs: cluster.nowMs, message: 'AppendEntries' });
    // The other follower gets the command, and not the configuration. Its reply waits until both are on their way to the follower.
    await replicate(cluster, leader, put('x', 2), [other]);
    holdLink(cluster, other, leader);
    lose(cluster, { to: other });
    cluster.request(leader, { kind: 'remove-server', server: removed });
    await cluster.runFor(HEARTBEAT_MS / 2);
    await untilSent(cluster, follower, hasConfiguration);
    cluster.heal();
    lose(cluster, { to: other });
    await cluster.runFor(1);
    cluster.request(leader, { kind: 'take-snapshot' });
    cluster.inject({ ...slowly, atMs: cluster.nowMs, message: 'InstallSnapshot' });
    await cluster.runFor(2 * HEARTBEAT_MS);
    await untilSent(cluster, follower, ({ kind }) => kind === 'InstallSnapshot');
    cluster.crash(leader);
    await cluster.runFor(LATE_MS + HEARTBEAT_MS);
    const arrived = cluster.delivered(({ node }) => node === follower);
    // The follower refuses the copies that overtake the entry before the configuration.
    const changes = arrived.filter(({ message }) => hasConfiguration(message));
    const [accepted] = cluster.sent(
      ({ event, message }) =>
        changes.some((change) => change.event === event) && 'matchIndex' in message,
    );
    const snapshot = arrived.findLast(({ message }) => message.kind === 'InstallSnapshot');
    // A correct leader may never send an entry before the one before it is acknowledged. Then the scene cannot be played.
    if (accepted === undefined || snapshot === undefined || snapshot.event < accepted.event) return;
    // Later copies of a snapshot change nothing, so the report ends at the first one.
    const first = arrived.find(
      ({ event, message }) => event > accepted.event && message.kind === 'InstallSnapshot',
    );
    cluster.heal();
    for (const server of [follower, other]) cluster.resume(server);
    await cluster.runUntil(() => latestLeader(cluster) === follower, {
      withinMs: LEADER_WITHIN_MS,
      what: `${follower} is elected with the vote of ${other}: they are two of the three members in its log`,
      cause: () => ({
        sentence: `${follower} acknowledged the removal of ${removed} (#${accepted.event}), and then got a snapshot that ends before that entry (#${first?.event})`,
        at: first,
      }),
    });
  },
});
