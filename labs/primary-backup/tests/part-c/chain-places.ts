// Part C: a server acts only in the place that it has now, and only with the state of that place.

import type { LabTest, Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { unrepeatedRequest } from '../causes/unrepeated-request.ts';
import { chainRules as invariants } from '../chain-rules.ts';
import { chainOf, NEXT_CHAIN_WITHIN_MS, reachChain, toldChain } from '../chain.ts';
import { ANSWER_WITHIN_MS, answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { cutOff } from '../service.ts';
import { example } from '../test-kinds.ts';
import { writeLateToAFormerHead } from './late-write.ts';

const work = 'vanrenesse-schneider-2004';
const reading = { work, section: '3.2, Coping with Server Failures' };

/** The first head hears nothing from the master for a while, so the first chain that it knows may be a later one. */
async function missTheFirstChain(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await chainOf(subject, { servers: 0, idle: 2, clients: 1, invariants });
  cluster.cutOneWay('s2', MASTER);
  cluster.cutOneWay(MASTER, 's1');
  await reachChain(cluster, ['s1'], `it is the only server that ${MASTER} hears`);
  cluster.heal();
  cluster.cutOneWay(MASTER, 's1');
  await cluster.runFor(3 * PING_EVERY_MS);
  const [, second] = cluster.outputs('chain');
  cluster.heal();
  // A master may keep the first chain until its head has heard of it.
  if (second === undefined) return;
  const write = cluster.request('c1', put('x', 'a'));
  await cluster.runUntil(() => write.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: 'c1 answers x ← a once the network has healed',
    cause: () =>
      unrepeatedRequest(cluster, 's2', 's1') ?? {
        sentence: `s1 never heard of chain 1, and ${MASTER} began ${toldChain(second)} at #${second.event}`,
        at: second,
        advice:
          'The first server has no state to copy, and has to see that from any later chain, too. Let each chain say in which chain each server got its place. A server that got its place in chain 1 has the state, and gives it to the next one.',
      },
  });
}

const theFirstChain = example({
  id: 'C16',
  title: 'the first chain has one server, and if it crashes alone, no empty server serves',
  reading,
  guide:
    'Only the first chain may begin without the state. A server that has restarted is a new server: from its first ping on, it names its life, and a place of an earlier life is not its own.',
  run: async (subject) => {
    for (const next of ['s1', 's2']) {
      const cluster = await chainOf(subject, { servers: 1, idle: 1, clients: 1, invariants });
      await done(cluster, 'c1', put('x', 'a'));
      cluster.crash('s1');
      await cluster.runFor(next === 's1' ? 1 : NEXT_CHAIN_WITHIN_MS);
      if (next === 's1') cluster.restart('s1');
      else cluster.heal();
      const read = cluster.request('c1', get('x'));
      await cluster.runFor(NEXT_CHAIN_WITHIN_MS);
      cluster.expect(
        !read.answered,
        `only s1 had x = 'a', and it has crashed. ${next} has no data, and c1 reads '${read.response?.result ?? ''}'`,
        read,
      );
    }
    // Both servers start later than the master, at the same moment.
    const cluster = await chainOf(subject, { servers: 0, idle: 2, clients: 1, invariants });
    cutOff(cluster, MASTER);
    await cluster.runFor(1);
    for (const server of ['s1', 's2']) cluster.crash(server);
    await cluster.runFor(PING_EVERY_MS);
    cluster.heal();
    for (const server of ['s1', 's2']) cluster.restart(server);
    await done(cluster, 'c1', put('x', 'a'), ': s1 and s2 have started');
    const [first] = cluster.outputs('chain');
    cluster.expect(
      first?.data.servers.length === 1,
      `${MASTER} begins with ${toldChain(first)}, and the first chain has one server`,
      first,
      'Begin with the first server that the master hears. The others get their places in later chains.',
    );
    await missTheFirstChain(subject);
  },
});

const onlyTheHeadOrders = example({
  id: 'C17',
  title: 'a former head that is the tail now does not put a write into the chain itself',
  reading,
  guide:
    'A client may know an old chain. Number a write only if you are the head of your present chain: the servers before you would never get it.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 2, clients: 2, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    cutOff(cluster, 's1', 'c1');
    await reachChain(cluster, ['s2'], `${MASTER} hears nothing from s1`);
    cluster.heal();
    cluster.cutOneWay(MASTER, 'c1');
    await reachChain(cluster, ['s2', 's1'], 's1 is heard again');
    await cluster.runFor(4 * PING_EVERY_MS);
    const write = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(PING_EVERY_MS);
    cluster.heal();
    await answerTo(cluster, write);
    cluster.crash('s1');
    await expectValue(
      cluster,
      'c2',
      'x',
      'ab',
      'c1, which had missed two chains, appended b before the tail s1 crashed',
    );
  },
});

const oldWritesAreDropped = example({
  id: 'C18',
  title:
    'a former head that returns to the middle passes none of its old writes on, and answers none',
  reading: { work, section: '3.2, Extending a Chain' },
  guide:
    'Empty the list Sent when you copy the state for a new place. The new head gives the numbers of those writes to other writes. And give the state to a new server only when you have it for your present place.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 2, idle: 1, clients: 2, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    cutOff(cluster, 's1', 'c1');
    cluster.request('c1', append('x', 'b'));
    await reachChain(cluster, ['s2'], `${MASTER} hears nothing from s1`);
    // s1 gets the state only when s3 has a place behind it.
    for (const away of [['c1', 's3'], ['c1']]) {
      cluster.heal();
      cutOff(cluster, ...away);
      cluster.cutOneWay('s2', 's1');
      await cluster.runFor(3 * PING_EVERY_MS);
    }
    cluster.heal();
    cutOff(cluster, 'c1');
    await cluster.runFor(6 * PING_EVERY_MS);
    await done(cluster, 'c2', append('x', 'c'));
    // The head may have answered that write, so only a read shows what the tail s3 has.
    await done(cluster, 'c2', get('x'));
    cluster.crash('s3');
    await done(cluster, 'c2', get('x'));
    expectLinearizable(cluster);
    await writeLateToAFormerHead(subject);
  },
});

const appliedBeforePassedOn = example({
  id: 'C19',
  title: 'a server passes on no write that it has not applied',
  reading: { work, section: '3, Chain Replication Protocol' },
  guide:
    'A write that arrives too early has to wait, or is dropped. If it is passed on, the tail may answer a write that the server before it lacks.',
  run: async (subject) => {
    // A periodic retry may repair one of the two runs by chance.
    for (const waitMs of [0, PING_EVERY_MS / 2]) {
      const cluster = await chainOf(subject, { servers: 3, clients: 3, invariants });
      for (const client of ['c1', 'c2']) await done(cluster, client, put('x', 'a'));
      await cluster.runFor(waitMs);
      // c overtakes b on the way to s2, and b would overtake c on the way to s3.
      const slow = { kind: 'link', atMs: cluster.nowMs, delayMs: 12 } as const;
      cluster.inject({ ...slow, from: 's1', to: 's2', forMs: 6 });
      cluster.inject({ ...slow, from: 's2', to: 's3', forMs: 14 });
      cluster.request('c1', append('x', 'b'));
      cluster.request('c2', append('x', 'c'), { atMs: cluster.nowMs + 2 });
      await cluster.runFor(18);
      cluster.crash('s1');
      await cluster.runFor(PING_EVERY_MS);
      cluster.crash('s3');
      await done(cluster, 'c3', get('x'), ': s2 has the state');
      expectLinearizable(cluster);
    }
  },
});

export const chainPlaces: readonly LabTest[] = [
  theFirstChain,
  onlyTheHeadOrders,
  oldWritesAreDropped,
  appliedBeforePassedOn,
];
