// Part B: groups that own shards. The configuration does not change after the first one.

import { clusterProperty, labTest, type LabTest, type Need, scene } from '@netsplit/harness';
import type { Done, ShardedStore } from '../contract.ts';
import { LOG, shardOf } from '../given.ts';
import { commandsOf, expectLinearizable } from './history.ts';
import { theLeaderFailed } from './part-a/properties.ts';
import { invariants } from './rules.ts';
import { stoppedWithoutGroup } from './causes/no-group-yet.ts';
import { firstUnanswered } from './causes/stall.ts';
import {
  answerTo,
  LOSSY_WITHIN_MS,
  append,
  ask,
  done,
  expectFilled,
  expectValue,
  fill,
  get,
  join,
  KEYS,
  keysOf,
  put,
  settled,
  start,
  stop,
  store,
  type Store,
} from './store.ts';
import { commands, faultsOf } from './weather.ts';

const machines = { work: 'schneider-1990', section: '1, State Machines; 3.1, Agreement' };
const serving = { work: 'chang-2006', section: '5.3 Tablet Serving' };
const once = { work: 'lee-2015', section: 'completion record durability' };
const linear = { work: 'herlihy-wing-1990', section: '2.2' };

const oneGroup = labTest<ShardedStore>({
  id: 'B1',
  title: 'one group performs commands for the keys of all shards',
  reading: serving,
  guide:
    'A server asks the masters for configuration 1, and puts it into its log. A client asks them for the latest, and sends its command to a server of the group. The server appends it, and answers when it comes back.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 1, clients: 2, invariants });
    await ask(cluster, join('g1'));
    await fill(cluster);
    await expectFilled(cluster, 'c1 wrote it');
    await done(cluster, append('a', '2'), { client: 'c2' });
    await expectValue(cluster, 'a', 'a12', 'c2 appended 2 to it');
    await expectValue(cluster, 'z', '', 'nobody has written to it');
  },
});

const eachItsOwn = labTest<ShardedStore>({
  id: 'B2',
  title: 'two groups serve their own shards, and one of them goes on when the other is down',
  reading: serving,
  guide:
    'Which group has the shard of the key? A group that is not in charge of it must not perform the command, even if it could.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 2, clients: 2, invariants });
    const configuration = await ask(cluster, join('g1', 'g2'));
    await fill(cluster);
    await settled(cluster, configuration);
    stop(cluster, 'g2');
    await expectFilled(cluster, 'g1 has the shard, and g2 is down', keysOf('g1', configuration));
    const [lost = ''] = keysOf('g2', configuration);
    const asked = cluster.request('c2', get(lost));
    await cluster.runFor(1000);
    cluster.expect(
      !asked.answered,
      `g2 has shard ${shardOf(lost)} and is down, and c2 had an answer to get ${lost}`,
      asked,
    );
    start(cluster, 'g2');
    await answerTo(cluster, asked, ': g2 is up again');
    await expectFilled(cluster, 'it was written before g2 was down', keysOf('g2', configuration));
  },
});

const performedOnce = labTest<ShardedStore>({
  id: 'B3',
  title: 'a command takes effect once, though its answer is lost and the log’s leader fails',
  reading: once,
  guide:
    'The client sends its command again, to another server perhaps, and it comes into the log twice. It has to have the same number each time. What each client was answered last is a part of the replicated state, so every server stores it in onEntry.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 1, clients: 1, invariants });
    await ask(cluster, join('g1'));
    await done(cluster, put('x', 'a'));
    for (const server of ['s1', 's2']) cluster.cutOneWay(server, 'c1');
    const second = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(500);
    cluster.heal();
    await answerTo(cluster, second, ' when the network has healed');
    let value = 'ab';
    for (const afterEffects of [0, 2, 3]) {
      cluster.crash(LOG, { afterEffects });
      const asked = cluster.request('c1', append('x', `${afterEffects}`));
      await cluster.runFor(200);
      if (!cluster.isUp(LOG)) cluster.restart(LOG);
      cluster.resume(LOG);
      await answerTo(cluster, asked, ': the log has a new leader');
      value += `${afterEffects}`;
      await expectValue(cluster, 'x', value, 'each was appended once');
    }
  },
});

/** Reads all keys. After a wrong answer, a second get shows whether the value is lost. */
async function expectKept(cluster: Store, why: string): Promise<void> {
  for (const key of KEYS) {
    const value = `${key}1`;
    const asked = cluster.request('c1', get(key));
    const result = await answerTo(cluster, asked, `: ${why}`);
    if (result === value) continue;
    const again = cluster.request('c1', get(key));
    await cluster.runFor(1000);
    const isKept = (again.response as Done | undefined)?.result === value;
    cluster.expect(
      false,
      `c1 answers '${result}' to get ${key}. The key should hold '${value}': ${why}${isKept ? '. The next get finds that value, so it is not lost' : ''}`,
      asked,
      isKept
        ? 'Answer a get when its entry comes from the log, and not from a store that is still being rebuilt. A get may be in the log twice: remember its result like that of a write, or read again. A client accepts only the answer with its present number.'
        : undefined,
    );
  }
}

const aServerComesBack = labTest<ShardedStore>({
  id: 'B4',
  title: 'servers that restart have everything again, even if all of them were down',
  reading: machines,
  guide:
    'A server that restarts is given the whole log again, from the first entry on. Everything that it has to know must be in there, the configuration too.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 2, clients: 1, invariants });
    await ask(cluster, join('g1', 'g2'));
    await fill(cluster);
    for (const server of ['s1', 's3']) cluster.crash(server);
    await expectKept(cluster, 's1 and s3 are down, and s2 and s4 have the same data');
    for (const group of ['g1', 'g2']) stop(cluster, group);
    await cluster.runFor(100);
    for (const group of ['g1', 'g2']) start(cluster, group);
    await expectKept(cluster, 'it was written before all servers were down');
  },
});

const noOldValues = labTest<ShardedStore>({
  id: 'B5',
  title: 'a server that is cut off from the log answers nothing from its old state',
  reading: linear,
  guide: 'The others may have written since. So a get goes through the log as well.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 1, clients: 2, invariants });
    await ask(cluster, join('g1'));
    for (const client of ['c1', 'c2']) await done(cluster, put('x', 'old'), { client });
    cluster.partition(['s1', 'c1'], ['s2', 'c2', 'm1', 'm2', LOG]);
    await done(cluster, put('x', 'new'), { client: 'c2' });
    const asked = cluster.request('c1', get('x'));
    await cluster.runFor(1000);
    cluster.expect(
      !asked.answered,
      `c2 has written new to x. c1 reaches only s1, which is cut off from the log, and had an answer to get x`,
      asked,
    );
    cluster.heal();
    await expectValue(cluster, 'x', 'new', 'c2 wrote it');
    expectLinearizable(cluster);
  },
});

const aServerCrashed: Need<ShardedStore> = {
  mark: 'a server crashed while a command had no answer',
  when: (cluster) =>
    cluster.acts.some(
      ({ kind, node, atMs }) =>
        kind === 'crashed' &&
        node.startsWith('s') &&
        commandsOf(cluster).some(
          ({ invokedAtMs, answeredAtMs = Infinity }) => invokedAtMs <= atMs && atMs < answeredAtMs,
        ),
    ),
};

const alwaysLinearizable = clusterProperty<ShardedStore>({
  id: 'B6',
  title: 'whatever is lost, cut and crashed: clients are answered as by one server',
  reading: linear,
  guide:
    'Find the message from which the client took the answer. Its sender has to answer in onEntry, with the number and the result of that entry. It performs each command once, and changes its data nowhere else.',
  violates:
    'each operation appears to take effect once, at some moment between its invocation and its response',
  scene: scene<ShardedStore>({
    nodes: { log: 1, master: 1, server: [2, 4], client: [1, 3] },
    network: { delayMs: [1, 10], lossProbability: [0, 0.2], duplicateProbability: [0, 0.2] },
    workload: commands,
    operations: [2, 12],
    withinMs: 2000,
    faults: faultsOf('server'),
    maxFaults: 6,
  }),
  invariants,
  prepare: (cluster) => {
    const groups = cluster.nodesOf('server').length > 2 ? ['g1', 'g2'] : ['g1'];
    cluster.request('m1', join(...groups));
  },
  liveness: {
    goal: ({ operations }) => operations.every(({ answered }) => answered),
    withinMs: LOSSY_WITHIN_MS,
    what: 'every client has its answers',
    cause: (cluster) => firstUnanswered(cluster) ?? stoppedWithoutGroup(cluster),
  },
  check: expectLinearizable,
  needs: [theLeaderFailed, aServerCrashed],
});

export const partB: readonly LabTest[] = [
  oneGroup,
  eachItsOwn,
  performedOnce,
  aServerComesBack,
  noOldValues,
  alwaysLinearizable,
];
