import {
  clusterProperty,
  crashes,
  labTest,
  type LabTest,
  requests,
  scene,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { Transactions } from '../contract.ts';
import { groupOf, MASTER, serversOf } from '../given.ts';
import { assign, groups, transact } from '../scenarios/clusters.ts';
import { anomalyUnder, everyRun } from './every-run.ts';
import { isolation } from './history.ts';
import { laggingServer } from './part-g/lagging-server.ts';
import { losesADecision } from './part-g/lost-decision.ts';
import { type Interruption, movesMidway } from './part-g/moves-midway.ts';
import { withoutTheMaster } from './part-g/silent-master.ts';
import { answered, isolate } from './run.ts';
import { aMessageWasCut, networkFaults, transactions, unreliable } from './weather.ts';
import { audit, commits, everyAnswer, KEY_OF_SHARD, oneByOne } from './workloads.ts';
import {
  rule,
  invariants,
  SWAP,
  MOVE_MS,
  MOVES,
  WIDE_MOVES,
  store,
  atEachStep,
  busy,
  lateMove,
} from './part-g/groups.ts';

const reading = { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' };
const moving = { work: 'corbett-2012', section: '2.2 Directories and Placement' };
const inTurn = isolation(
  'strict-serializable',
  'Each transaction here begins after the answer to the one before. Check that every shard stores the writes of a commit, and that the next transaction gets the stored lists. If the answer comes before the writes are applied, the locks must stay until then. An entry may be in the log twice: its copy must not count as another vote or step.',
);

export const partG: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'G1',
    title: 'transactions commit within one group and across groups',
    reading,
    guide:
      'Begin in groups.ts. The client sends the transaction to one of its groups, which coordinates. Each group puts each step into its log, and acts in onEntry.',
    run: async (subject) => {
      const cluster = store(subject, {
        invariants: invariants.map((one) => (one === rule ? inTurn : one)),
      });
      await commits(cluster, 'c1', 'read x, append x, append x2 x');
      await commits(cluster, 'c2', SWAP);
      await oneByOne(cluster);
      for (const verb of ['append', 'read'])
        await commits(cluster, 'c1', KEY_OF_SHARD.map((key) => `${verb} ${key}`).join(', '));
    },
  }),
  labTest<Transactions>({
    id: 'G2',
    title: 'groups that cannot reach each other serve only their own keys, and catch up afterwards',
    reading,
    guide:
      'A transaction involves only the groups of its keys. They talk to each other directly, and repeat their messages in onTick.',
    run: async (subject) => {
      const cluster = store(subject);
      const servers = cluster.nodesOf('server');
      const links = servers.flatMap((from) =>
        servers
          .filter((to) => groupOf(to) !== groupOf(from))
          .map((to): [string, string] => [from, to]),
      );
      cluster.inject({ kind: 'cut', atMs: 0, links });
      for (const key of ['x', 'y', 'z'])
        await commits(cluster, 'c1', `append ${key}, append ${key}2`);
      const across = cluster.request('c1', transact(SWAP));
      await cluster.runFor(MOVE_MS);
      cluster.expect(
        !across.answered,
        `${across.id} was answered, although g1 and g2 cannot reach each other`,
        across,
      );
      await commits(cluster, 'c2', 'read z, append z');
      cluster.heal();
      await answered(cluster, across);
      await audit(cluster);
      await losesADecision(subject);
      await withoutTheMaster(subject);
    },
  }),
  labTest<Transactions>({
    id: 'G3',
    title: 'five clients with conflicting transactions all finish, and are serializable',
    reading,
    guide:
      'If all transactions wait, two of them may each hold a lock that the other needs: lock the shards in one fixed order, or abort the younger transaction and try it again. Or a transaction that has ended still holds a lock: a repeated request must not take it again.',
    run: (subject) => busy(store(subject, { nodes: groups(3, 5) }), 14),
  }),
  labTest<Transactions>({
    id: 'G4',
    title: 'a transaction outlives its client, a server of each group, and a restart of all',
    reading,
    guide:
      'Any server of a group must be able to go on from the log alone. In onTick, repeat the open messages of every transaction, and try all servers of the other group.',
    run: async (subject) => {
      await atEachStep(subject, 2, (cluster) => {
        for (const node of ['c1', 's1', 's2']) cluster.crash(node);
      });
      await atEachStep(subject, 1, (cluster) => {
        for (const node of ['s1', 's2'])
          cluster.inject({
            kind: 'crash',
            atMs: cluster.nowMs + 5,
            node,
            forMs: 30,
            disk: 'wiped',
          });
        cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'l1', forMs: 60 });
      });
    },
  }),
  labTest<Transactions>({
    id: 'G5',
    title: 'a server without its log gives no stale answer, and a late message changes nothing',
    reading,
    guide:
      'Reads go through the log too. A client that gets no answer tries the other servers of the group. A group remembers finished transactions, so that it can ignore their late messages.',
    run: async (subject) => {
      for (const server of ['s1', 's4']) {
        const cluster = store(subject);
        await commits(cluster, 'c1', SWAP);
        cluster.inject({
          kind: 'cut',
          atMs: cluster.nowMs + 100,
          links: [
            ['l1', server],
            [server, 'l1'],
          ],
        });
        await cluster.runFor(100);
        await commits(cluster, 'c1', SWAP);
        cluster.inject({
          kind: 'cut',
          atMs: cluster.nowMs,
          links: [['c2', server === 's1' ? 's4' : 's1']],
          forMs: 400,
        });
        await commits(cluster, 'c2', 'read x');
      }
      await atEachStep(
        subject,
        1,
        (cluster) => {
          for (const [from, to] of [
            ['s1', 's2'],
            ['s2', 's1'],
          ] as const) {
            cluster.inject({
              kind: 'link',
              atMs: cluster.nowMs,
              from,
              to,
              delayMs: 400,
              forMs: 20,
            });
          }
        },
        400,
      );
    },
  }),
  labTest<Transactions>({
    id: 'G6',
    title: 'after a move, the new group serves the shards without the old one',
    reading: moving,
    guide:
      'Ask the master for the next configuration in onTick, and take the configurations one by one through the log. A client without an answer asks for the latest one.',
    run: async (subject) => {
      const cluster = store(subject);
      await commits(cluster, 'c1', 'append x, append y, append z');
      // The nodes miss the master's own messages, and have to ask.
      isolate(cluster, MASTER);
      for (const text of ['g3 g1 g3', 'g2 g2 g2']) cluster.request(MASTER, assign(text));
      await cluster.runFor(20);
      cluster.heal();
      // g3 hears of the second move while it still waits for the shard of the first.
      isolate(cluster, ...serversOf('g1', cluster.nodes));
      await cluster.runFor(300);
      cluster.heal();
      await cluster.runFor(2 * MOVE_MS);
      for (const group of ['g1', 'g3'])
        for (const server of serversOf(group, cluster.nodes)) cluster.crash(server);
      await commits(cluster, 'c2', SWAP);
      await audit(cluster);
      await lateMove(subject, 's1', 's2');
      await lateMove(subject, 's2', 's1');
      await laggingServer(subject);
    },
  }),
  labTest<Transactions>({
    id: 'G7',
    title: 'shards may move at each step of a transaction, which takes effect once',
    reading: moving,
    guide:
      'Either a move waits until the shard has no locks, or the locks move with it. The answers of finished transactions move too, because a client may repeat its request at the new group.',
    run: (subject) =>
      movesMidway(subject, [
        // The shard of y moves and is used again, while the decision cannot leave g1.
        { moves: ['g1 g3 g3'], links: ['s2', 's3'].map((to) => ['s1', to]), forMs: 400 },
        // The answer is lost, so c1 asks again after the move.
        ...[['g2 g1 g3'], ['g1 g3 g3', 'g3 g2 g3']].map((moves): Interruption => ({
          moves,
          links: ['s1', 's2', 's3'].map((from) => [from, 'c1']),
          forMs: 300,
        })),
      ]),
  }),
  labTest<Transactions>({
    id: 'G8',
    title:
      'five clients make progress while shards keep moving and a fifth of the messages is lost',
    reading: moving,
    guide:
      'First make G3 and G7 pass. Every message and every entry may be lost: look for the one that no node repeats.',
    run: async (subject) => {
      const cluster = store(subject, { nodes: groups(3, 5), network: { lossProbability: 0.2 } });
      for (const [at, move] of WIDE_MOVES.entries())
        cluster.request(MASTER, move, { atMs: 100 + 400 * at });
      await busy(cluster, 21);
      const apart = store(subject, { nodes: groups(3, 5), network: { lossProbability: 0.2 } });
      for (const [at, move] of WIDE_MOVES.entries())
        apart.request(MASTER, move, { atMs: 300 + 2 * MOVE_MS * at });
      await busy(apart, 35, true);
    },
  }),
  clusterProperty<Transactions>({
    id: 'G9',
    title: 'under moves, losses, partitions and crashes, transactions are strictly serializable',
    reading: moving,
    violates: rule.rule,
    guide:
      'First make G4 and G7 pass. If a transaction waits for ever, find its last step. A message may be lost and not repeated, a shard may not arrive, or a key may stay locked. Prevent deadlocks, and let no late copy take a lock again.',
    scene: scene<Transactions>({
      nodes: { 'client-groups': [1, 2], server: [3, 5], log: 1, master: 1 },
      network: unreliable,
      operations: [2, 4],
      withinMs: 300,
      workload: requests({
        to: 'client-groups',
        request: fc.oneof(transactions, fc.constant(transact(SWAP))),
      }),
      faults: [
        ...networkFaults,
        crashes({ roles: ['server', 'log'], forMs: [1, 200], afterEffects: 3 }),
      ],
    }),
    prepare: (cluster, { seed }) => {
      const moves = MOVES.slice(seed % MOVES.length).slice(0, seed % 3);
      for (const [at, move] of moves.entries())
        cluster.request(MASTER, move, { atMs: 40 + 120 * at });
    },
    maxEvents: 200_000,
    invariants,
    liveness: everyAnswer,
    check: (cluster) => audit(cluster),
    needs: [
      aMessageWasCut,
      {
        mark: 'a shard moved',
        when: ({ operations }) => operations.some(({ node }) => node === MASTER),
      },
    ],
  }),
  ...[
    {
      id: 'G10',
      about: 'within one group',
      texts: ['read x, append x, append x2', 'read x2, read x'],
      moves: [],
      links: { faults: { duplicates: 1 } },
    },
    {
      id: 'G11',
      about: 'across groups',
      texts: [SWAP, 'read y, read x, append y'],
      moves: [],
      links: {},
    },
    {
      id: 'G12',
      about: 'during a move',
      texts: [SWAP, 'read y, append y'],
      moves: [assign('g2 g2 g3')],
      // A move has too many states unless the links keep their order.
      links: { network: 'fifo' as const },
    },
  ].map(({ id, about, texts, moves, links }) =>
    everyRun({
      id,
      title: `every order of concurrent transactions ${about} is serializable`,
      reading,
      violates: rule.rule,
      guide: rule.advice,
      space: {
        nodes: groups(1),
        requests: [
          ...texts.map((text, at) => ({ node: `c${(at % 2) + 1}`, request: transact(text) })),
          ...moves.map((request) => ({ node: MASTER, request })),
        ],
        timers: moves.length,
        ...links,
        // An urgent message must arrive even if it changes nothing.
        countsNoOps: true,
        isLost: ({ to, from }) => to === 's3' || from === 's3',
        // The search varies the order in which messages reach the servers, and so the order of each log. Timers fire only when no message is under way.
        allows: (step, { messages }) => {
          const urgent = messages.find(
            ({ from, to }) => from === 'l1' || to === 'l1' || to === MASTER || to.startsWith('c'),
          );
          if (urgent !== undefined)
            return step.kind === 'deliver' && step.from === urgent.from && step.to === urgent.to;
          return step.kind !== 'timer' || (messages.length === 0 && step.node !== 's3');
        },
      },
      wrong: anomalyUnder('serializable'),
    }),
  ),
];
