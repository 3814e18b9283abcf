// Parts B to D: a cut lasts for many seconds, and nobody gives up or forgets.

import { type LabTest, LONG_PAUSE } from '@netsplit/harness';
import { PING_EVERY_MS } from '../../given.ts';
import { ANSWER_WITHIN_MS, append, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { MANY_EVENTS, OVER_A_MINUTE_MS } from '../long-runs.ts';
import { both, join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { cutOff, NEXT_VIEW_WITHIN_MS, type Service } from '../service.ts';
import { type AnyStore, expectAnswer, storeOfB, storeOfC, storeOfD } from '../stores.ts';
import { example } from '../test-kinds.ts';

/** A node that doubles a wait of 40, 50, 60 or 100 ms without a limit is silent for over 4 seconds after this. */
const CUT_OFF_MS = 21_000;

const APART_MS = 6000;

/** In this lab only servers may pause, so the timers of the other nodes go on. */
const PAUSE_MS = LONG_PAUSE.forMs;

/** A retry completes a write. Its first message arrives six minutes later. */
async function repeatAfterAPause(cluster: Service): Promise<void> {
  await done(cluster, 'c1', get('x'));
  const [atMs, delayMs] = [cluster.nowMs, ANSWER_WITHIN_MS + PAUSE_MS + NEXT_VIEW_WITHIN_MS];
  cluster.inject({ kind: 'link', atMs, forMs: PING_EVERY_MS, from: 'c1', to: 's1', delayMs });
  await done(cluster, 'c1', append('x', 'a'), ', though its first message is late');
  for (const node of ['s1', 's2'])
    cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node, forMs: PAUSE_MS });
  await cluster.runFor(delayMs);
  await expectValue(
    cluster,
    'c2',
    'x',
    'a',
    'c1 appended a once. Then both servers paused for six minutes, and a late message with that write reached s1',
    () =>
      'A server keeps the last answer to each client, however old it is, and copies it with the state. A command may arrive again at any later time.',
  );
}

const clientIsCutOff = (id: string, store: AnyStore, pair?: Pair): LabTest =>
  example({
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
      if (pair === undefined) return;
      await repeatAfterAPause(await both(pair, subject, 2, MANY_EVENTS));
      // s2 may take over during the pause, and then s1 ignores the late write. Nobody can replace a server that is alone.
      await repeatAfterAPause(await pair.begin(subject, 2, MANY_EVENTS));
    },
  });

const serversAreApart = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title: 'two servers that were apart for long both get the state and the write that waited',
    reading: pair.reading,
    guide: `Send the state, the request for it, and each write again until the other server has answered. A server never gives up on another one: only a new ${pair.decision} ends the wait. A client never gives up either.`,
    run: async (subject) => {
      for (const [hasState, apartMs] of [
        [true, APART_MS],
        [false, APART_MS],
        [true, OVER_A_MINUTE_MS],
        [false, OVER_A_MINUTE_MS],
      ] as const) {
        const cluster = await (hasState
          ? both(pair, subject, 1, MANY_EVENTS)
          : pair.begin(subject, 1, MANY_EVENTS));
        await done(cluster, 'c1', put('x', 'a'));
        cluster.heal();
        cluster.partition(['s1'], ['s2']);
        await pair.reach(cluster, 's1', 's2', `${pair.decider} hears both`);
        const write = cluster.request('c1', append('x', 'b'));
        await cluster.runFor(4 * PING_EVERY_MS);
        // Right code may queue each retry, and send them all again and again. A minute of retries would be too many.
        if (apartMs > APART_MS) cluster.cutOneWay('c1', 's1');
        await cluster.runFor(apartMs - 4 * PING_EVERY_MS);
        cluster.heal();
        const apart = `s1 and s2 were apart for ${apartMs} ms, ${hasState ? 'after' : 'before'} s2 got the state`;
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
  example({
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
  B: [clientIsCutOff('B35', storeOfB, pairOfB), serversAreApart('B36', pairOfB)],
  C: [clientIsCutOff('C36', storeOfC, pairOfC), serversAreApart('C37', pairOfC)],
  D: [clientIsCutOff('D20', storeOfD)],
};

export const lonelyServers = {
  B: serverIsCutOff('B52', pairOfB),
  C: serverIsCutOff('C46', pairOfC),
};
