import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, raftCluster, type Asked, type RaftCluster } from '../raft-cluster.ts';

/** So long the client cannot reach the leader, and has to try the others. */
const SEARCH_MS = 1000;
/** A client may draw its next server, and be unlucky many times. */
const FOUND_WITHIN_MS = 60_000;

export const aClientSkipsNoServer = labTest<Raft>({
  id: 'F.20',
  title: 'a client finds the leader when the other servers are silent or know no leader',
  reading: { work: 'ongaro-2014', section: '§6.2' },
  guide:
    'A client must come to every server, however many there are. After a redirect without a leader, go on by one server: either in onMessage or when the timer fires, not in both.',
  run: async (subject) => {
    for (const isSwapped of [false, true]) {
      const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
      const leader = await agreeOn(cluster, put('x', 1));
      const followers = except(cluster, leader);
      const [ignorant = '', silent = ''] = isSwapped ? followers.toReversed() : followers;
      cluster.partition([ignorant], [leader, silent]);
      // After a restart, no server remembers a leader.
      cluster.crash(ignorant);
      cluster.restart(ignorant);
      cluster.cutOneWay('c1', silent);
      const atMs = cluster.nowMs;
      cluster.inject({ kind: 'cut', atMs, links: [['c1', leader]], forMs: SEARCH_MS });
      const asked = cluster.request('c1', put('x', 2));
      await cluster.runFor(SEARCH_MS);
      await untilFound(cluster, leader, asked);
    }
    // Steps of two come to each of three servers, but not of four. The seeds make different leaders.
    for (const seed of [1, 2, 3, 4]) {
      const cluster = raftCluster(subject, {
        seed,
        servers: 4,
        clients: 1,
        invariants: contractInvariants,
      });
      const leader = await agreeOn(cluster, put('x', 1));
      cluster.partition(['c1'], except(cluster, leader));
      await untilFound(cluster, leader, cluster.request('c1', put('x', 2)));
    }
  },
});

async function untilFound(cluster: RaftCluster, leader: NodeId, asked: Asked): Promise<void> {
  const sent = () => cluster.sent(({ node }) => node === 'c1');
  const before = sent().length;
  await cluster.runUntil(() => asked.answered, {
    withinMs: FOUND_WITHIN_MS,
    what: `c1 finds the leader ${leader}, and answers`,
    cause: () => {
      const tries = sent().slice(before);
      if (tries.length === 0 || tries.some(({ to }) => to === leader)) return undefined;
      const servers = [...new Set(tries.map(({ to }) => to))].join(' and ');
      return {
        sentence: `Since it can reach ${leader}, c1 has sent ${tries.length} messages to ${servers}, and none to ${leader}`,
        at: tries[2],
      };
    },
  });
}
