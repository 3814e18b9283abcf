// Scenes of parts E2 and F: a leader is a majority by itself, so one handler appends an entry, commits it and answers.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { agreeOn, ask, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { append } from '../commands.ts';
import { safetyInvariants as invariants } from '../invariants.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

/** More effects than a server needs for an entry: some writes, a sync, the answer and the output. */
const MOST_EFFECTS = 6;

export const interruptedRemoval = labTest<Raft>({
  id: 'E2.32',
  title: 'a leader that has removed its only follower goes on alone, wherever it crashes',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'First make C10 and E2.26 pass. The leader is a majority of the new configuration, so it may commit that entry at once. Write and sync the entry before you answer or output.',
  run: async (subject) => {
    for (let effects = 1; effects <= MOST_EFFECTS; effects++) {
      const cluster = raftCluster(subject, { servers: 2, invariants });
      const leader = await agreeOn(cluster, append('x', 'a'));
      const [server = ''] = except(cluster, leader);
      cluster.crash(server);
      const began = cluster.eventCount;
      cluster.crash(leader, { afterEffects: effects, ignoreTimers: true });
      cluster.request(leader, { kind: 'remove-server', server });
      const crash = await restartAfterCrash(cluster, leader);
      const said = cluster.acts.find(
        (act) =>
          act.event > began &&
          ((act.kind === 'output' && act.output === 'reconfigured') ||
            (act.kind === 'responded' && act.response.kind === 'reconfigured')),
      );
      // With joint consensus, the removal needs the follower.
      if (said === undefined) continue;
      await cluster.runFor(3 * ELECTION_TIMEOUT_MAX_MS);
      cluster.expect(
        cluster.outputs('elected').some(({ event }) => event > said.event),
        `${leader} said that ${server} is removed (#${said.event}), and ${crash}. As the only member it needs only its own vote, but three election timeouts after its restart it does not lead`,
        cluster.acts.findLast(({ kind }) => kind === 'started'),
        'Write and sync a configuration before you commit it. Only then answer and output. After a restart, the latest configuration in the log counts.',
      );
    }
  },
});

export const interruptedClientCommand = labTest<Raft>({
  id: 'F.21',
  title: 'a cluster of one server keeps what it has told a client, wherever it crashes',
  reading: { work: 'ongaro-ousterhout-2014', section: '§8' },
  guide:
    'First make C10 and F.1 pass. One server commits a ClientCommand in the handler that appends it. Write and sync the entry before you send ClientReply.',
  run: async (subject) => {
    for (let effects = 1; effects <= MOST_EFFECTS; effects++) {
      const cluster = raftCluster(subject, { servers: 1, clients: 1, invariants });
      await agreeOn(cluster, append('x', 'a'));
      cluster.crash('s1', { afterEffects: effects, ignoreTimers: true });
      const asked = cluster.request('c1', append('x', 'b'));
      const crash = await restartAfterCrash(cluster, 's1');
      const [reply] = cluster.sent(({ message }) => message.kind === 'ClientReply');
      await cluster.runUntil(() => asked.answered, {
        withinMs: LEADER_WITHIN_MS,
        what: `c1 answers ${asked.id}`,
      });
      if (reply === undefined) continue;
      await ask(cluster, 'c1', append('x', 'c'));
      const last = cluster.outputs('applied').at(-1);
      cluster.expect(
        last?.data.result !== 'ac',
        `s1 told c1 that b is appended to x (#${reply.event}), and ${crash}. Now x is 'ac': b is lost`,
        last,
      );
    }
  },
});

/** Waits for the planned crash of a server, and restarts it. Returns that crash in words. */
async function restartAfterCrash(cluster: RaftCluster, server: NodeId): Promise<string> {
  await cluster.runFor(HEARTBEAT_MS / 2);
  // If no handler had so many effects, the planned crash has not happened. Then the server crashes now.
  if (cluster.isUp(server)) {
    cluster.resume(server);
    cluster.crash(server);
    await cluster.runFor(1);
  }
  cluster.restart(server);
  return `crashed (#${cluster.acts.findLast(({ kind }) => kind === 'crashed')?.event})`;
}
