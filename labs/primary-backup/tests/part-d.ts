// Part D: a register that clients read and write at a majority of the servers, without anybody in charge.

import { type ClusterSpec, type LabTest, type Need, scene, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../contract.ts';
import { answerTo, done, expectValue, get, put } from './clients.ts';
import { expectLinearizable } from './history.ts';
import { MANY_EVENTS, OVER_A_MINUTE_MS } from './long-runs.ts';
import type { Service } from './service.ts';
import { cutsOf, readsAndWritesTo } from './weather.ts';
import { example, property } from './test-kinds.ts';

const work = 'attiya-1995';
const reading = { work, section: 'the unbounded emulator' };

/** Long enough for many attempts. */
const A_WHILE_MS = 1000;

/** Servers `s1` … and clients `c1` …. A message takes 5 ms unless `network` says otherwise. */
export function registers(
  subject: Subject<PrimaryBackup>,
  options: { servers?: number; clients?: number } & Omit<ClusterSpec<PrimaryBackup>, 'nodes'> = {},
): Service {
  const { servers = 3, clients = 2, network, ...spec } = options;
  const named = (letter: string, count: number, role: string): [NodeId, string][] =>
    Array.from({ length: count }, (_, index) => [`${letter}${index + 1}`, role]);
  const nodes = Object.fromEntries([
    ...named('s', servers, 'server-with-register'),
    ...named('c', clients, 'client-of-register'),
  ]);
  return subject.cluster({ ...spec, nodes, network: { delayMs: 5, ...network } });
}

/** From now on, every client reaches these servers only. */
export function reachOnly(cluster: Service, ...servers: readonly NodeId[]): void {
  cluster.heal();
  for (const client of cluster.nodesOf('client-of-register')) cutFrom(cluster, client, servers);
}

/** Cuts a client off from all servers but these. */
function cutFrom(cluster: Service, client: NodeId, reached: readonly NodeId[]): void {
  for (const server of cluster.nodesOf('server-with-register')) {
    if (reached.includes(server)) continue;
    cluster.cutOneWay(client, server);
    cluster.cutOneWay(server, client);
  }
}

const writesAndReads = example({
  id: 'D1',
  title: 'a client writes and reads, with one server, three and five',
  reading,
  guide:
    'Ask all servers what the key holds. When a majority has answered, ask all to keep the new value, with a number that is higher than those that you heard. When a majority has it, answer.',
  run: async (subject) => {
    for (const servers of [1, 3, 5]) {
      const cluster = registers(subject, { servers });
      for (const command of [get('x'), put('x', 'a'), get('x'), put('x', 'b'), get('x'), get('y')])
        await done(cluster, 'c1', command);
      const results = cluster.operations.map(({ response }) => response?.result);
      cluster.expect(
        ['', 'a', 'a', 'b', 'b', ''].every((due, at) => results[at] === due),
        `x was read, set to a, read, set to b, and read, then y was read: the answers were ${JSON.stringify(results)}`,
      );
      await expectValue(cluster, 'c2', 'x', 'b', 'c1 wrote it');
    }
  },
});

const aMajorityIsEnough = example({
  id: 'D2',
  title: 'a majority of the servers is enough, and fewer are not',
  reading,
  guide:
    'Count servers, not answers: a server that is asked twice answers twice. A majority is more than half of all servers, also when some of them are silent for long. A client never gives up, and backs off to about half a second at the most.',
  run: async (subject) => {
    const cluster = registers(subject, { servers: 5, maxEvents: MANY_EVENTS });
    await done(cluster, 'c1', put('x', 'a'));
    for (const server of ['s1', 's2']) cluster.crash(server);
    await done(cluster, 'c1', put('x', 'b'), ', though two of five servers have crashed');
    await expectValue(cluster, 'c2', 'x', 'b', 'c1 wrote it with three of five servers');
    cutFrom(cluster, 'c1', ['s4', 's5']);
    const write = cluster.request('c1', put('x', 'c'));
    const read = cluster.request('c1', get('x'));
    await cluster.runFor(OVER_A_MINUTE_MS);
    for (const asked of [write, read]) {
      cluster.expect(
        !asked.answered,
        `c1 reaches two of five servers, and has answered a ${asked.request.kind}: the other three may have later values, or will not hear of this one`,
        asked,
      );
    }
    cluster.heal();
    await answerTo(cluster, write, ' when it reaches three');
    await answerTo(cluster, read);
    expectLinearizable(cluster);
  },
});

/** The server with the latest value answers at once, and is out of reach then. The rest of the majority answers only a retry. */
async function readAcrossRetries(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = registers(subject);
  await done(cluster, 'c1', put('x', 'old'));
  reachOnly(cluster, 's1', 's2');
  await done(cluster, 'c1', put('x', 'new'));
  reachOnly(cluster, 's1');
  const read = cluster.request('c2', get('x'));
  await cluster.runFor(A_WHILE_MS);
  reachOnly(cluster, 's3');
  await cluster.runFor(A_WHILE_MS);
  cluster.heal();
  const result = await answerTo(cluster, read, ' once the network has healed');
  cluster.expect(
    result === 'new',
    `c2 reads '${result}' from x. It holds 'new': s1 and s2 have it. c2 reached only s1 at first, and only s3 some retries later`,
    read,
    'A retry may keep the answers so far, or begin anew. But a server counts for the majority only together with its answer: keep both, or forget both.',
  );
}

const majoritiesMeet = example({
  id: 'D3',
  title: 'a reader finds the latest value, whichever majority it asks',
  reading,
  guide:
    'Any two majorities have a server in common, so one of those that answer has the latest value. It is the one with the highest number, and not the one that most of them have, or that came first.',
  run: async (subject) => {
    const cluster = registers(subject);
    await done(cluster, 'c1', put('x', 'a'));
    // In each round, one server misses the write, and the reader cannot reach one of the two that have it.
    for (const [value, missing, asleep] of [
      ['b', 's3', 's1'],
      ['c', 's1', 's2'],
      ['d', 's2', 's3'],
      ['e', 's3', 's2'],
      ['f', 's1', 's3'],
    ] as const) {
      reachOnly(cluster, ...['s1', 's2', 's3'].filter((server) => server !== missing));
      await done(cluster, 'c1', put('x', value), `, though ${missing} is out of reach`);
      reachOnly(cluster, ...['s1', 's2', 's3'].filter((server) => server !== asleep));
      await expectValue(cluster, 'c2', 'x', value, `${missing} missed it, and the others have it`);
    }
    // Of the three servers that the reader asks, two have the old value.
    const five = registers(subject, { servers: 5 });
    await done(five, 'c1', put('x', 'a'));
    reachOnly(five, 's1', 's2', 's3');
    await done(five, 'c1', put('x', 'b'), ' with three of five servers');
    reachOnly(five, 's3', 's4', 's5');
    await expectValue(five, 'c2', 'x', 'b', 's3 has it, and s4 and s5 missed it');
    await readAcrossRetries(subject);
  },
});

const everyWriterAsksFirst = example({
  id: 'D4',
  title: 'a client that writes for the first time overwrites what others wrote often',
  reading,
  guide:
    'A writer cannot know how often others have written. So it asks first, and takes a number that is higher than all that it hears of.',
  run: async (subject) => {
    const cluster = registers(subject);
    for (const value of ['a', 'b', 'c', 'd']) await done(cluster, 'c1', put('x', value));
    await done(cluster, 'c2', put('x', 'e'));
    await expectValue(cluster, 'c1', 'x', 'e', 'c2 wrote it last');
    await expectValue(cluster, 'c2', 'x', 'e', 'c2 wrote it last');
    await done(cluster, 'c2', put('y', 'f'));
    await expectValue(
      cluster,
      'c1',
      'y',
      'f',
      'c2 wrote it, after five writes of another key',
      (result) =>
        result === ''
          ? 'Each key has numbers of its own. A server compares a new value with the one that it has for that very key, and tells a writer the number of that key.'
          : undefined,
    );
  },
});

const aReadWritesBack = example({
  id: 'D5',
  title: 'what a client has read, no later reader misses',
  reading,
  guide:
    'A writer may have reached a single server so far. A reader that finds this value has to bring it to a majority before it answers, or the next reader finds the value before.',
  run: async (subject) => {
    await expectWrittenBack(subject, [['s1'], ['s2'], ['s3']]);
    // Here most servers that the first reader asks have the new value, and most of all servers do not.
    await expectWrittenBack(subject, [['s1', 's2'], ['s3'], ['s4', 's5']]);
  },
});

/**
 * A write comes to the first of these groups of servers alone. One client reads from the first and the second group, and then
 * another one reads from the second and the third.
 */
async function expectWrittenBack(
  subject: Subject<PrimaryBackup>,
  [having, both, missing]: readonly [readonly NodeId[], readonly NodeId[], readonly NodeId[]],
): Promise<void> {
  const servers = having.length + both.length + missing.length;
  const cluster = registers(subject, { servers, clients: 3 });
  await done(cluster, 'c1', put('x', 'old'));
  // After 7 ms all servers have the first question of c1, and the new value is not sent yet.
  const write = cluster.request('c1', put('x', 'new'));
  await cluster.runFor(7);
  for (const server of [...both, ...missing]) cluster.cutOneWay('c1', server);
  await cluster.runFor(100);
  cluster.expect(
    !write.answered,
    `c1 has answered a write that cannot have come to more than ${having.length} of ${servers} servers`,
    write,
  );
  cutFrom(cluster, 'c2', [...having, ...both]);
  cutFrom(cluster, 'c3', [...both, ...missing]);
  const first = await done(cluster, 'c2', get('x'));
  await expectValue(cluster, 'c3', 'x', first, 'c2 has just read that');
  cluster.heal();
  await answerTo(cluster, write);
  expectLinearizable(cluster);
}

const lateAnswersDoNotCount = example({
  id: 'D6',
  title: 'an answer to the first question is none to the second',
  reading,
  guide:
    'Number your questions, and let each answer repeat the number. What comes late says nothing about what you ask now.',
  run: async (subject) => {
    const cluster = registers(subject);
    await done(cluster, 'c1', put('x', 'a'));
    // s3 gets the first question of c1, and its answer takes 60 ms. By then c1 has asked its second question.
    cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 's3', to: 'c1', delayMs: 60 });
    const write = cluster.request('c1', put('x', 'b'));
    await cluster.runFor(7);
    for (const server of ['s2', 's3']) cluster.cutOneWay('c1', server);
    await cluster.runFor(A_WHILE_MS);
    cluster.expect(
      !write.answered,
      'c1 has answered a write that cannot have come to more than one server of three: the other answers were to its first question',
      write,
    );
    cluster.heal();
    await answerTo(cluster, write);
    await expectValue(cluster, 'c2', 'x', 'b', 'c1 wrote it');
  },
});

const twoWroteAtOnce: Need<PrimaryBackup> = {
  mark: 'two clients wrote a key at the same time',
  when: ({ operations }) =>
    operations.some((one) =>
      operations.some(
        (other) =>
          one.node !== other.node &&
          one.request.kind === 'put' &&
          other.request.kind === 'put' &&
          one.request.key === other.request.key &&
          one.invokedAtMs <= other.invokedAtMs &&
          other.invokedAtMs < (one.answeredAtMs ?? Infinity),
      ),
    ),
};

const aServerWasCutOff: Need<PrimaryBackup> = {
  mark: 'a partition cut a client off from a server',
  when: (cluster) => cluster.acts.some((act) => act.kind === 'dropped' && act.why === 'cut'),
};

const linearizable = property({
  id: 'D7',
  title:
    'whatever is lost and cut: clients are answered as by one server, and all of them in the end',
  reading,
  guide:
    'Follow the commands that are named through both of their questions. Did more than half of all servers answer each, and that very question? Did the client go on with the highest number among the answers, and a writer with a higher one? Did each server keep the later of two values, by the same rule for equal numbers?',
  violates:
    'each operation appears to take effect once, at some moment between its invocation and its response',
  scene: scene<PrimaryBackup>({
    nodes: { 'server-with-register': [3, 5], 'client-of-register': [2, 4] },
    network: { delayMs: [1, 10], lossProbability: [0, 0.2], duplicateProbability: [0, 0.2] },
    workload: readsAndWritesTo('client-of-register'),
    operations: [4, 20],
    withinMs: 1000,
    faults: cutsOf('server-with-register'),
    maxFaults: 8,
  }),
  liveness: {
    goal: ({ operations }) => operations.every(({ answered }) => answered),
    withinMs: 5 * A_WHILE_MS,
    what: 'every client has its answers: all servers can be reached',
  },
  check: expectLinearizable,
  needs: [twoWroteAtOnce, aServerWasCutOff],
});

export const partD: readonly LabTest[] = [
  writesAndReads,
  aMajorityIsEnough,
  majoritiesMeet,
  everyWriterAsksFirst,
  aReadWritesBack,
  lateAnswersDoNotCount,
  linearizable,
];
