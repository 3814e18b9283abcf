import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groupOf, MASTER, serversOf } from '../../given.ts';
import { assign, transact } from '../../scenarios/clusters.ts';
import { answeredIn } from '../stalls.ts';
import { MOVE_MS, store } from './groups.ts';

export const loneMovers = labTest<Transactions>({
  id: 'G36',
  title: 'any single server of each group completes a move, also after lost messages',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide: 'First make G6 and G29 pass.',
  run: async (subject) => {
    for (const place of [0, 1]) {
      const cluster = store(subject, { network: { delayMs: 5 } });
      await cluster.runFor(1);
      const servers = cluster.nodesOf('server');
      for (const server of servers)
        if (serversOf(groupOf(server), cluster.nodes)[place] !== server) cluster.crash(server);
      for (const group of ['g2', 'g1']) {
        // The first move loses the messages between the groups, the second those of the master.
        if (group === 'g2') cluster.partition(...servers.map((server) => [server]));
        else cluster.partition([MASTER], servers);
        cluster.request(MASTER, assign(group));
        await cluster.runFor(300);
        cluster.heal();
        await cluster.runFor(MOVE_MS);
        await answeredIn(
          cluster,
          cluster.request(group === 'g2' ? 'c1' : 'c2', transact('read x, append x')),
          `Only server ${place + 1} of each group runs. The shard of x went to ${group}, and the network was cut when that move began`,
          'Every server asks for configurations and repeats the messages of a move. Each such message, an acknowledgement too, must reach every server of the other group in the end.',
        );
      }
    }
  },
});
