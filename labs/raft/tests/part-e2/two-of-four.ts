// A step that shows whether a candidate's majority has followed its configuration.

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { latestLeader } from '../cluster-scenes.ts';
import { lose } from '../next-message.ts';
import { except, type RaftCluster } from '../raft-cluster.ts';

/**
 * Lets a follower among four members reach only one voter, and fails if it is elected. Then the network heals. `since`
 * says what has happened to its log.
 */
export async function expectTwoVotesAreTooFew(
  cluster: RaftCluster,
  server: NodeId,
  since: string,
): Promise<void> {
  const leader = latestLeader(cluster) ?? '';
  if (leader === server) return;
  const [voter = ''] = except(cluster, server, leader);
  const others = cluster.nodes.filter((node) => node !== server && node !== voter);
  const before = cluster.eventCount;
  cluster.heal();
  cluster.partition([server, voter], others);
  lose(cluster, { from: voter, message: 'RequestVote' });
  await cluster.runFor(3 * ELECTION_TIMEOUT_MAX_MS);
  const won = cluster
    .outputs('elected')
    .find(({ node, event }) => node === server && event > before);
  cluster.expect(
    won === undefined,
    `${server} ${since}. Then it was elected with the vote of ${voter} alone: two of four members`,
    won,
    'Count with majority(members.length) of the latest configuration. If a field holds that number, set it whenever the members change: also when you delete entries or install a snapshot.',
  );
  cluster.heal();
}
