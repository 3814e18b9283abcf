// Part C: something else happens while a new server waits for the state.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, PING_EVERY_MS, ROUND_TRIP_MS } from '../../given.ts';
import { chainRules as invariants } from '../chain-rules.ts';
import { chainOf, latestChain, NEXT_CHAIN_WITHIN_MS, toldChain } from '../chain.ts';
import { answerTo, done, expectValue, put } from '../clients.ts';
import { pairOfC } from '../pair.ts';
import { example } from '../test-kinds.ts';

const LATE_MS = 6 * PING_EVERY_MS;

/** s3 gets its place behind s2, which crashes before it can give s3 the state. */
async function loseTheServerBefore(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await chainOf(subject, { servers: 2, idle: 1, clients: 1, invariants });
  await done(cluster, 'c1', put('x', 'a'));
  cluster.heal();
  cluster.cutOneWay('s2', 's3');
  await cluster.runFor(3 * PING_EVERY_MS);
  cluster.crash('s2');
  await cluster.runFor(NEXT_CHAIN_WITHIN_MS);
  const chain = latestChain(cluster);
  cluster.expect(
    chain?.data.servers.includes('s2') !== true,
    `s2 crashed ${NEXT_CHAIN_WITHIN_MS} ms ago, before s3 had the state. ${MASTER} still keeps ${toldChain(chain)}`,
    chain,
    'Only the head of the next chain has to have the state. Do not wait for a new server behind it: the silent server may be the one that it asks.',
  );
  await expectValue(cluster, 'c1', 'x', 'a', 's1 has it, and can give s3 the state');
}

/** The first write of all reaches s2 before the state does. So s2 may take it for the next one. */
async function overtakeTheState(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pairOfC.begin(subject, 1);
  cluster.heal();
  const slowLink = { kind: 'link', from: 's1', to: 's2', delayMs: LATE_MS } as const;
  cluster.inject({ ...slowLink, atMs: cluster.nowMs });
  await pairOfC.reach(cluster, 's1', 's2', `${MASTER} hears s2 now`);
  await cluster.runFor(2.5 * PING_EVERY_MS);
  // The link is fast only while s1 passes the write on.
  cluster.heal();
  const write = cluster.request('c1', put('x', 'a'));
  await cluster.runFor(ROUND_TRIP_MS / 2);
  cluster.inject({ ...slowLink, atMs: cluster.nowMs });
  await cluster.runFor(LATE_MS);
  cluster.heal();
  await answerTo(cluster, write, ' once the network has healed');
  await expectValue(
    cluster,
    'c1',
    'x',
    'a',
    'c1 wrote it while an older state was on its way to s2',
    () =>
      'A server applies no write until it has the state for its present place, also if the write has the next number. The copy would undo it.',
  );
}

export const awaitedState = example({
  id: 'C58',
  title: 'a new server gets the state, though the one before it crashes or a write comes first',
  reading: pairOfC.reading,
  guide:
    'A new server asks the one before it in the present chain, until it has the state. Until then, it applies no write.',
  run: async (subject) => {
    await loseTheServerBefore(subject);
    await overtakeTheState(subject);
  },
});
