// Scenes of part E2 in which a group would be a majority of the first configuration.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff } from '../raft-cluster.ts';
import { reachOf, resized, RESIZINGS } from '../resized-clusters.ts';

export const resizedMinorities = labTest<Raft>({
  id: 'E2.35',
  title: 'a minority neither commits nor elects after the cluster has grown or shrunk',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'Count only the copies and votes of the latest members: a removed server still answers. A shortcut for a cluster of one goes by the latest members, too.',
  run: async (subject) => {
    for (const sizes of RESIZINGS) {
      const { cluster, leader, tooFew, story } = await resized(subject, sizes);
      cutOff(cluster, ...tooFew);
      const before = cluster.eventCount;
      const asked = propose(cluster, leader, put('x', 3));
      await cluster.runFor(ELECTION_TIMEOUT_MAX_MS / 3);
      cluster.expect(
        asked.response?.kind !== 'applied',
        `${leader} applied x ← 3, though it reaches ${reachOf(tooFew)}. ${story}`,
        asked,
      );
      // An election among the others would end the run with a less direct failure.
      for (const node of cluster.nodes) if (!tooFew.includes(node)) cluster.crash(node);
      cluster.crash(leader);
      cluster.restart(leader);
      await cluster.runFor(4 * ELECTION_TIMEOUT_MAX_MS);
      const won = cluster
        .outputs('elected')
        .find(({ node, event }) => event > before && tooFew.includes(node));
      cluster.expect(
        won === undefined,
        `${won?.node} was elected, though all servers but ${tooFew.join(', ')} are down. ${story}`,
        won,
      );
    }
  },
});
