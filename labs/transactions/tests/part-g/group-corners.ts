// Part G. Scripted scenes that random runs seldom reach.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groupOf, MASTER, serversOf } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { MOVE_MS, store, SWAP } from './groups.ts';
import { loneServers } from './lone-servers.ts';
import { isolation } from '../history.ts';
import { answered, isolate } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { audit, commits } from '../workloads.ts';

const reading = { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' };
const moving = { work: 'corbett-2012', section: '2.2 Directories and Placement' };
const spec = { nodes: groups(1), network: { delayMs: 5 } };

/** The group of x in each configuration. The second one changes nothing. */
const GROUPS_OF_X = ['g2', 'g2', 'g1', 'g3', 'g1', 'g2', 'g3', 'g2', 'g1', 'g3'];

function withAdvice(advice: string) {
  return { ...spec, invariants: [isolation('strict-serializable', advice)] };
}

export const groupCorners: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'G27',
    title: 'groups and clients follow ten configurations, of which one moves nothing',
    reading: moving,
    guide: 'First make G6 pass.',
    run: async (subject) => {
      const cluster = store(subject, spec);
      await commits(cluster, 'c1', 'append x');
      for (const group of GROUPS_OF_X) {
        cluster.request(MASTER, assign(group));
        await cluster.runFor(MOVE_MS);
      }
      for (const server of ['s1', 's2']) cluster.crash(server);
      await answeredIn(
        cluster,
        cluster.request('c1', transact('read x')),
        'Configuration 10 gives the shard of x to g3',
        "Take every configuration, also one that moves no shard. Compare their numbers as numbers: as texts, '10' is less than '9'.",
      );
    },
  }),
  labTest<Transactions>({
    id: 'G28',
    title: 'a group that misses a configuration does not share its shard with the new group',
    reading: moving,
    guide: 'First make G6 pass.',
    run: async (subject) => {
      const cluster = store(
        subject,
        withAdvice(
          'g1 and c1 heard late that the shard of x goes to g2. A group hands a shard over only after it has stopped serving it, and that step goes through its log.',
        ),
      );
      for (const to of ['s1', 'c1']) cluster.cutOneWay(MASTER, to);
      cluster.request(MASTER, assign('g2'));
      await cluster.runFor(300);
      const asked = cluster.request('c1', transact('append x'));
      await cluster.runFor(300);
      cluster.heal();
      await answered(cluster, asked);
      await audit(cluster, 'c2');
    },
  }),
  labTest<Transactions>({
    id: 'G29',
    title: 'any single server keeps its group working, also for two transactions of a client',
    reading,
    guide: 'First make G4 pass.',
    run: async (subject) => {
      for (const place of [0, 1, 2]) {
        const cluster = store(subject, { ...spec, nodes: groups(3) });
        await cluster.runFor(1);
        for (const server of cluster.nodesOf('server'))
          if (serversOf(groupOf(server), cluster.nodes)[place] !== server) cluster.crash(server);
        const both = [SWAP, 'append z'].map((text) => cluster.request('c1', transact(text)));
        for (const asked of both)
          await answeredIn(
            cluster,
            asked,
            `Only server ${place + 1} of each group runs, and c1 has two open transactions`,
            'Clients and servers try every server of a group. A client keeps the state and the timer of each transaction apart.',
          );
        await answeredIn(
          cluster,
          cluster.request('c2', transact('append x, append y, append z')),
          `Only server ${place + 1} of each group runs. r1 and r2 have their answers, and may still hold a lock`,
          'Each kind of message must reach every server of a group in the end, a decision too.',
        );
      }
      await loneServers(subject);
    },
  }),
  labTest<Transactions>({
    id: 'G30',
    title: 'two transactions that share only one key of a shard do not overlap',
    reading,
    guide: 'First make G3 pass.',
    run: async (subject) => {
      // The first transaction holds its lock in whichever direction it takes the shards.
      for (const [key, other, silent] of [
        ['x', 'y', 's2'],
        ['y', 'x', 's1'],
      ] as const) {
        const cluster = store(
          subject,
          withAdvice(
            `The two transactions share only ${key}2. Lock every key that a transaction has in a shard.`,
          ),
        );
        isolate(cluster, silent);
        const shared = `read ${key}2, append ${key}2`;
        const stuck = cluster.request('c1', transact(`${shared}, append ${other}`));
        await cluster.runFor(100);
        const second = cluster.request('c2', transact(`append ${key}, ${shared}, append ${key}3`));
        await cluster.runFor(100);
        cluster.heal();
        await answered(cluster, stuck, second);
      }
    },
  }),
  labTest<Transactions>({
    id: 'G31',
    title: 'a commit that is repeated after its shard has moved changes nothing',
    reading: moving,
    guide: 'First make G5 and G7 pass.',
    run: async (subject) => {
      // Either group may coordinate, and miss the acknowledgement of the other.
      for (const [key, deaf, move] of [
        ['y', 's1', 'g1 g3'],
        ['x', 's2', 'g3 g2'],
      ] as const) {
        const cluster = store(
          subject,
          withAdvice(
            `${deaf} missed the replies of the other groups, and repeated its messages about r1 after the shard of ${key} had moved. The names of the finished transactions move with the shard.`,
          ),
        );
        await commits(cluster, 'c1', SWAP);
        const links = cluster
          .nodesOf('server')
          .filter((from) => from !== deaf)
          .map((from): [string, string] => [from, deaf]);
        cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links, forMs: 600 });
        await commits(cluster, 'c2', `append ${key}`);
        await cluster.runFor(50);
        cluster.request(MASTER, assign(move));
        await cluster.runFor(700);
        await audit(cluster);
      }
    },
  }),
];
