import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groupOf, MASTER, serversOf } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { answeredIn } from '../stalls.ts';
import { commits } from '../workloads.ts';
import { MOVE_MS, store } from './groups.ts';
import { UNLIKE_PAIRS, withOnly } from './lone-servers.ts';

/** Both groups take the configuration. Then the shard arrives while the new group cannot append. */
async function lostAppend(subject: Subject<Transactions>): Promise<void> {
  const cluster = store(subject, { nodes: groups(1), network: { delayMs: 5 } });
  await commits(cluster, 'c1', 'append x');
  cluster.cutOneWay('s1', 's2');
  cluster.request(MASTER, assign('g2'));
  await cluster.runFor(300);
  cluster.heal();
  cluster.cutOneWay('s2', 'l1');
  await cluster.runFor(1000);
  cluster.heal();
  await answeredIn(
    cluster,
    cluster.request('c2', transact('read x')),
    'The shard of x went from g1 to g2, and the appends of s2 were lost for a second of that move',
    'An append may be lost. Acknowledge a shard only when it has come out of the log. Until then, repeat the messages of the move, and append the shard again.',
  );
}

/** The configuration reaches a group while that group cannot append. */
async function lostConfiguration(subject: Subject<Transactions>, server: string): Promise<void> {
  const cluster = store(subject, { nodes: groups(1), network: { delayMs: 5 } });
  await commits(cluster, 'c1', 'append x');
  cluster.cutOneWay(server, 'l1');
  cluster.request(MASTER, assign('g2'));
  await cluster.runFor(300);
  cluster.heal();
  await answeredIn(
    cluster,
    cluster.request('c2', transact('read x')),
    `The shard of x goes from g1 to g2. The appends of ${server} were lost for the first 300 ms of that move`,
    'The append of a configuration may be lost like any other. Ask the master for it and append it again, until it has come out of the log.',
  );
}

async function unlikeMovers(subject: Subject<Transactions>): Promise<void> {
  for (const pair of UNLIKE_PAIRS) {
    const cluster = await withOnly(subject, pair);
    // The second move shows whether the old group has finished the first.
    for (const group of ['g2', 'g1']) {
      cluster.request(MASTER, assign(group));
      await cluster.runFor(MOVE_MS);
      await answeredIn(
        cluster,
        cluster.request('c1', transact('read x, append x')),
        `Of g1 and g2, only ${pair.join(' and ')} run. The shard of x went to ${group}`,
        'Any server of one group must reach any server of another, also with the messages of a move. Send them to all servers of that group, or to another one at each retry.',
      );
    }
  }
}

export const loneMovers = labTest<Transactions>({
  id: 'G36',
  title: 'any single server of each group completes a move, also after lost messages',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide: 'First make G6 and G29 pass.',
  run: async (subject) => {
    for (const place of [0, 1, 2]) {
      const cluster = store(subject, { nodes: groups(3), network: { delayMs: 5 } });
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
    await lostAppend(subject);
    for (const server of ['s1', 's2']) await lostConfiguration(subject, server);
    await unlikeMovers(subject);
  },
});
