// Parts B to D: a cut lasts for many seconds, and nobody gives up or forgets.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { append, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { both, join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { cutOff, NEXT_VIEW_WITHIN_MS, type Service } from '../service.ts';
import { type AnyStore, expectAnswer, storeOfB, storeOfC, storeOfD } from '../stores.ts';

/** A node that doubles a wait of 40, 50, 60 or 100 ms without a limit is silent for over 4 seconds after this. */
const CUT_OFF_MS = 21_000;

const APART_MS = 6000;

/** Longer than a likely lifetime of a stored answer. */
const TWO_DAYS_MS = 48 * 60 * 60 * 1000;

/** Lets time pass without events. Returns the number of acts that follow. */
async function pauseAll(cluster: Service, forMs: number): Promise<number> {
  const before = cluster.acts.length;
  for (const node of cluster.nodes)
    cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node, forMs });
  await cluster.runFor(forMs + PING_EVERY_MS);
  return cluster.acts.length - before;
}

/** A timer may make up for each tick that it has missed. After two days, that would never end. */
async function makesUpForTicks(cluster: Service): Promise<boolean> {
  const ticks = 200;
  const usual = await pauseAll(cluster, 10 * PING_EVERY_MS);
  return (await pauseAll(cluster, ticks * PING_EVERY_MS)) > usual + ticks / 8;
}

/** The answer to a write is lost, and the retry comes two days later. */
async function repeatDaysLater(store: AnyStore, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await store.begin(subject, 2);
  await done(cluster, 'c1', get('x'));
  for (const server of store.servers) cluster.cutOneWay(server, 'c1');
  const write = cluster.request('c1', append('x', 'a'));
  await cluster.runFor(2 * PING_EVERY_MS);
  cutOff(cluster, 'c1');
  await cluster.runFor(2 * PING_EVERY_MS);
  if (await makesUpForTicks(cluster)) return;
  await pauseAll(cluster, TWO_DAYS_MS);
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  await done(cluster, 'c2', append('x', 'b'), ' after all nodes have paused for two days');
  cluster.heal();
  await expectAnswer(cluster, write, 'c1 was cut off for two days, and the network has healed');
  cluster.expect(
    write.response?.result !== 'aba',
    "c1 appended a once, and is told that x holds 'aba'. Its first answer was lost, and its retry came two days later",
    write,
    'A server keeps the last answer to each client, however old it is, and copies it with the state. A retry may come at any later time.',
  );
  expectLinearizable(cluster);
}

const clientIsCutOff = (id: string, store: AnyStore): LabTest =>
  labTest<PrimaryBackup>({
    id,
    title: 'the write of a client that was cut off for long is answered, and takes effect once',
    reading: store.reading,
    guide:
      'A client retries until it has the answer, and backs off to about half a second at the most. A retry may come at any later time, so what a server knows of a write must not expire.',
    run: async (subject) => {
      const cluster = await store.begin(subject, 2);
      await done(cluster, 'c1', get('x'));
      for (const server of store.servers) cluster.cutOneWay(server, 'c1');
      const write = cluster.request('c1', put('x', 'a'));
      await cluster.runFor(2 * PING_EVERY_MS);
      cutOff(cluster, 'c1');
      await cluster.runFor(CUT_OFF_MS);
      await done(cluster, 'c2', get('x'));
      await done(cluster, 'c2', put('x', 'b'));
      cluster.heal();
      await expectAnswer(
        cluster,
        write,
        `c1 was cut off for ${CUT_OFF_MS} ms, and has no answer since the network healed`,
      );
      await done(cluster, 'c2', get('x'));
      expectLinearizable(cluster);
      // A register stores no answers.
      if (store !== storeOfD) await repeatDaysLater(store, subject);
    },
  });

const serversAreApart = (id: string, pair: Pair): LabTest =>
  labTest<PrimaryBackup>({
    id,
    title: 'two servers that were apart for long both get the state and the write that waited',
    reading: pair.reading,
    guide: `Send the state, the request for it, and each write again until the other server has answered. A server never gives up on another one: only a new ${pair.decision} ends the wait.`,
    run: async (subject) => {
      for (const hasState of [true, false]) {
        const cluster = await (hasState ? both(pair, subject, 1) : pair.begin(subject, 1));
        await done(cluster, 'c1', put('x', 'a'));
        cluster.heal();
        cluster.partition(['s1'], ['s2']);
        await pair.reach(cluster, 's1', 's2', `${pair.decider} hears both`);
        const write = cluster.request('c1', append('x', 'b'));
        await cluster.runFor(APART_MS);
        cluster.heal();
        const apart = `s1 and s2 were apart for ${APART_MS} ms, ${hasState ? 'after' : 'before'} s2 got the state`;
        await expectAnswer(cluster, write, `${apart}. The network has healed, and c1 still waits`);
        await cluster.runFor(NEXT_VIEW_WITHIN_MS);
        cluster.crash('s1');
        const read = cluster.request('c1', get('x'));
        await expectAnswer(cluster, read, `${apart}. Later s1 crashed, and s2 does not serve`);
        await expectValue(cluster, 'c1', 'x', 'ab', `c1 appended b to a while ${apart}`);
      }
    },
  });

const serverIsCutOff = (id: string, pair: Pair): LabTest =>
  labTest<PrimaryBackup>({
    id,
    title: 'a server that was cut off for long gets a place again, and can take over',
    reading: pair.reading,
    guide: `A server pings every PING_EVERY_MS for ever, also while ${pair.decider} does not answer. When ${pair.decider} hears it again, it gets a place and the state like a new server.`,
    run: async (subject) => {
      const cluster = await both(pair, subject, 1);
      cutOff(cluster, 's2');
      await cluster.runFor(CUT_OFF_MS);
      await done(cluster, 'c1', put('x', 'a'));
      cluster.heal();
      await pair.reach(
        cluster,
        's1',
        's2',
        `s2 was cut off for ${CUT_OFF_MS} ms, and the network has healed`,
      );
      await join(pair, cluster, 's1', 's2');
      cluster.crash('s1');
      await expectValue(cluster, 'c1', 'x', 'a', 's2 had time to get the state before s1 crashed');
    },
  });

export const longCuts = {
  B: [clientIsCutOff('B35', storeOfB), serversAreApart('B36', pairOfB)],
  C: [clientIsCutOff('C36', storeOfC), serversAreApart('C37', pairOfC)],
  D: [clientIsCutOff('D20', storeOfD)],
};

export const lonelyServers = {
  B: serverIsCutOff('B52', pairOfB),
  C: serverIsCutOff('C46', pairOfC),
};
