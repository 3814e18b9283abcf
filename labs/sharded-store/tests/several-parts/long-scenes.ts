// Longer scenes: many groups, many clients, and failures that follow each other while shards move.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Join, Leave, ShardedStore } from '../../contract.ts';
import { serversOf, SHARDS } from '../../given.ts';
import { BusyClients } from '../busy-clients.ts';
import { commandsOf, expectLinearizable } from '../history.ts';
import { expectEleventhGroup } from '../part-a/eleventh-group.ts';
import { expectMoveAcrossPlaces } from '../part-c/across-places.ts';
import { expectTwoMovesAtOneServer } from '../part-c/two-waiting-moves.ts';
import { invariants, toldConfiguration } from '../rules.ts';
import {
  answerTo,
  append,
  ask,
  configurationFrom,
  done,
  expectFilled,
  fill,
  get,
  join,
  KEYS,
  keysOf,
  leave,
  move,
  query,
  settled,
  start,
  stop,
  type Store,
  store,
} from '../store.ts';
import { told, toldRequest } from '../told.ts';

const assignment = { work: 'chang-2006', section: '5.2 Tablet Assignment' };
const linear = { work: 'herlihy-wing-1990', section: '2.2' };

const GROUPS = ['g1', 'g2', 'g3'];
const delayMs = { kind: 'uniform', minMs: 1, maxMs: 10 } as const;

/** Three groups, and clients that append to keys of all shards. */
function busyStore(subject: Subject<ShardedStore>, count: number, lossProbability = 0) {
  const network = { delayMs, lossProbability, duplicateProbability: lossProbability };
  const cluster = store(subject, {
    groups: 3,
    clients: count,
    invariants,
    network,
    maxEvents: 400_000,
  });
  const clients = new BusyClients(cluster, cluster.nodesOf('client'), (_, number) =>
    append(KEYS[number % SHARDS] ?? '', `${number} `),
  );
  return { cluster, clients };
}

/** Reads all keys at the end, so that a lost write shows. */
async function expectNothingLost(cluster: Store, clients: BusyClients): Promise<void> {
  await clients.finish();
  for (const key of KEYS) await done(cluster, get(key));
  expectLinearizable(cluster);
}

function expectWaitsBelow(cluster: Store, mostMs: number): void {
  for (const asked of commandsOf(cluster)) {
    const waitedMs = (asked.answeredAtMs ?? cluster.nowMs) - asked.invokedAtMs;
    cluster.expect(
      waitedMs <= mostMs,
      `${asked.node} waited ${Math.round(waitedMs)} ms for ${told(asked.request)}, though it could reach a server of each group. The limit is ${mostMs} ms`,
      asked,
      'When a server is silent, ask the other one of its group soon, say after 100 ms. This holds for clients, and for servers that ask for a configuration or a shard.',
    );
  }
}

function isolate(cluster: Store, nodes: readonly NodeId[]): void {
  cluster.heal();
  cluster.partition(
    nodes,
    cluster.nodes.filter((node) => !nodes.includes(node)),
  );
}

export const manyChanges = labTest<ShardedStore>({
  id: 'A10',
  title: 'twenty groups join at once at both masters, and ten of them leave at once',
  reading: assignment,
  guide:
    'A master has many requests under way. Compute each configuration in onEntry, from the one before. With more groups than shards, some groups have joined and have no shard.',
  run: async (subject) => {
    await expectEleventhGroup(subject);
    const cluster = store(subject, { invariants, network: { delayMs } });
    const staying = Array.from({ length: SHARDS }, (_, at) => `g${at + 1}`);
    const passing = (at: number): string => `g${SHARDS + at + 1}`;
    const answered = new Map<number, string>();
    for (const changes of [
      staying.map((group, at) => join(group, passing(at))),
      staying.map((_, at) => leave(passing(at))),
    ]) {
      const asked = changes.map((change, at) => cluster.request(`m${(at % 2) + 1}`, change));
      for (const one of asked) {
        const { number, groups } = await configurationFrom(cluster, one);
        const request = one.request as Join | Leave;
        const change = toldRequest(request);
        const isJoin = request.kind === 'join';
        cluster.expect(
          request.groups.some((group) => groups.includes(group) === isJoin),
          `${one.node} answers ${change} (${one.id}) with configuration ${number}, in which that change is not made`,
          one,
          `Find the condition in onEntry that skips this request.${isJoin ? '' : ' A group without shards can leave, too.'} A request is a copy only if its very id was there before: ids come out of the log in any order, and r1 is a part of r10. Compare the whole names of groups, too.`,
        );
        cluster.expect(
          !answered.has(number),
          `configuration ${number} is the answer to two changes: ${answered.get(number)}, and ${change}`,
          one,
          'Each change makes a configuration of its own, and that one is its answer. If a master answers later, the latest configuration may be that of another change.',
        );
        answered.set(number, change);
      }
    }
    const last = await ask(cluster, query());
    const highest = Math.max(...answered.keys());
    cluster.expect(
      last.number >= highest,
      `a master has answered a change with configuration ${highest}. Then m1 answers that configuration ${last.number} is the latest`,
      cluster.operations.at(-1),
      'The latest configuration is the one with the highest number. Compare numbers as numbers: sort() without a function puts 9 after 10.',
    );
    const missing = staying.filter((group) => !last.groups.includes(group));
    cluster.expect(
      last.groups.length === SHARDS && staying.every((group) => last.shards.includes(group)),
      `g1 to g10 have joined and stayed, so each should have one shard. The latest configuration is ${toldConfiguration(last)}`,
      cluster.operations.at(-1),
      missing.length === 0
        ? undefined
        : `Its groups lack ${missing.join(', ')}, which no leave has named. Compare whole names: g1 is a part of g11. Keep a group that has no shard, and compute each configuration in onEntry, from the one before.`,
    );
  },
});

const allRestart = labTest<ShardedStore>({
  id: 'C10',
  title: 'ten clients write while all groups restart in the middle of each change',
  reading: linear,
  guide:
    'After a restart a server has only its log. Does the log tell it which shards it waits for, and which it keeps for another group?',
  run: async (subject) => {
    const { cluster, clients } = busyStore(subject, 10);
    const changes = [join('g1'), join('g2', 'g3'), leave('g1', 'g3'), join('g1'), leave('g2')];
    for (const [at, change] of changes.entries()) {
      await ask(cluster, change);
      await clients.workFor(20 + 30 * at);
      for (const group of GROUPS) stop(cluster, group);
      await cluster.runFor(30);
      for (const group of GROUPS) start(cluster, group);
      await clients.workFor(150);
    }
    await expectNothingLost(cluster, clients);
  },
});

const oneOfEachGroup = labTest<ShardedStore>({
  id: 'C11',
  title: 'shards move and clients are served while one server of each group is cut off',
  reading: assignment,
  guide:
    'Any server of a group can do its work, also any master. Ask them in turn, or all of them.',
  run: async (subject) => {
    const { cluster, clients } = busyStore(subject, 5);
    await settled(cluster, await ask(cluster, join('g1')));
    for (const [at, change] of [join('g2', 'g3'), leave('g1'), join('g1'), leave('g2')].entries()) {
      const [away, master] = at % 2 === 0 ? (['m1', 'm2'] as const) : (['m2', 'm1'] as const);
      isolate(cluster, [
        away,
        ...GROUPS.flatMap((group) => serversOf(group, cluster.nodes)[at % 2] ?? []),
      ]);
      const next = await ask(cluster, change, { master });
      await clients.workFor(200);
      await settled(cluster, next);
      await clients.finish();
    }
    await expectNothingLost(cluster, clients);
    expectWaitsBelow(cluster, 2000);
    await expectMoveAcrossPlaces(subject);
    await expectTwoMovesAtOneServer(subject);
  },
});

const constantMovement = labTest<ShardedStore>({
  id: 'C12',
  title: 'shards move all the time, and each master is cut off in the middle of its changes',
  reading: linear,
  guide:
    'A change that a cut-off master has appended may come out of the log much later, and twice. A command may enter the log before its shard leaves, and come out afterwards.',
  run: async (subject) => {
    for (const lossProbability of [0, 0.1]) {
      const { cluster, clients } = busyStore(subject, 5, lossProbability);
      await settled(cluster, await ask(cluster, join(...GROUPS)));
      for (let round = 0; round < 6; round++) {
        const master = `m${(round % 2) + 1}`;
        cluster.heal();
        cluster.request(master, move((round * 3) % SHARDS, `g${((round + 1) % 3) + 1}`));
        await clients.workFor(2 + 2 * round);
        isolate(cluster, [master]);
        await clients.workFor(200);
      }
      cluster.heal();
      for (const asked of cluster.operations) {
        if (asked.request.kind === 'move') await configurationFrom(cluster, asked);
      }
      await expectNothingLost(cluster, clients);
      expectWaitsBelow(cluster, 4000);
    }
  },
});

const manyGroups = labTest<ShardedStore>({
  id: 'C13',
  title: 'eight groups join and leave again over links that lose messages',
  reading: assignment,
  guide:
    'A group gets shards from several groups in one change, and gives shards to several. Repeat each question until it is answered.',
  run: async (subject) => {
    const network = { delayMs, lossProbability: 0.1 };
    const cluster = store(subject, {
      groups: 9,
      clients: 1,
      invariants,
      network,
      maxEvents: 400_000,
    });
    await ask(cluster, join('g1'));
    await fill(cluster);
    const pairs = [2, 4, 6, 8].map((first) => [`g${first}`, `g${first + 1}`]);
    for (const pair of pairs) await settled(cluster, await ask(cluster, join(...pair)));
    await expectFilled(cluster, 'it was written before eight groups joined');
    for (const pair of pairs) await settled(cluster, await ask(cluster, leave(...pair)));
    for (const group of pairs.flat()) stop(cluster, group);
    await expectFilled(cluster, 'g1 has all shards again, and the other groups are down');
  },
});

const manyKeys = labTest<ShardedStore>({
  id: 'C14',
  title: 'a shard with several keys and several clients moves whole',
  reading: { work: 'chang-2006', section: '5.3 Tablet Serving' },
  guide: 'Send every key for which shardOf names the shard, and the last answer of every client.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 2, clients: 3, invariants });
    await ask(cluster, join('g1'));
    // The code of d is 100, so it does not change the shard of a key.
    const keys = KEYS.flatMap((key) => [key, `${key}d`, `${key}dd`]);
    for (const [at, key] of keys.entries())
      await done(cluster, append(key, `${key}1`), { client: `c${(at % 3) + 1}` });
    await settled(cluster, await ask(cluster, join('g2')));
    await expectFilled(cluster, 'it was written before g2 joined', keys);
    for (const client of cluster.nodesOf('client')) {
      for (const server of serversOf('g1', cluster.nodes)) cluster.cutOneWay(server, client);
    }
    const [key = ''] = keysOf('g1', await ask(cluster, query()));
    const asked = cluster
      .nodesOf('client')
      .map((client) => cluster.request(client, append(key, client)));
    await cluster.runFor(200);
    await ask(cluster, leave('g1'));
    for (const one of asked) await answerTo(cluster, one, ': g2 has all shards now');
    expectLinearizable(cluster);
  },
});

export const longScenes: readonly LabTest[] = [
  allRestart,
  oneOfEachGroup,
  constantMovement,
  manyGroups,
  manyKeys,
];
