// Part D: a phone has tokens that it cannot bring to their destinations.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { CHAIN, expectHandedOff, invariants, runToMessage } from '../handoff-rules.ts';
import { HANDOFF } from '../readings.ts';
import { ask, cut, replicas, type Replicas } from '../replicas.ts';
import { count } from '../specifications.ts';
import { expectSafeAfterOutage } from './retirement.ts';

const LATE_MS = 1500;

/** The phone may answer at any time, but it is off before its messages get through again. */
async function expectSafeAnswer(cluster: Replicas, forMs: number, advice: string): Promise<void> {
  for (const gateway of cluster.nodesOf('gateway')) cluster.cutOneWay('p1', gateway);
  const retirement = cluster.request('p1', { kind: 'retire' });
  await cluster.runFor(forMs);
  await expectSafeAfterOutage(cluster, retirement, advice);
}

async function stayOffline(cluster: Replicas): Promise<void> {
  await ask(cluster, 'p1', count(1));
  await runToMessage(cluster, 'p1', 2);
  await expectSafeAnswer(
    cluster,
    4 * SETTLE_MS,
    'p1 answered while its messages were lost. The time limit holds only when all its links work. Wait until the phone holds no count and no token, however long that takes.',
  );
}

/** The reply that ends the token for g1 arrives when the phone has one for g2. */
async function endOneOfTwoTokens(cluster: Replicas): Promise<void> {
  cut(cluster, ['p1', 'g2']);
  await ask(cluster, 'p1', count(1));
  await runToMessage(cluster, 'p1', 2);
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'g1', to: 'p1', delayMs: LATE_MS });
  await cluster.runFor(250);
  cluster.heal();
  cluster.cutOneWay('p1', 'g1');
  await ask(cluster, 'p1', count(10));
  await runToMessage(cluster, 'p1', 2);
  await expectSafeAnswer(
    cluster,
    LATE_MS,
    'p1 answered while its messages were lost. A late reply of g1 may end one token while another one is open. Answer when the phone holds no count and no token for any gateway.',
  );
}

/** A late reply of g2 has a copy of the first token for g1, and arrives when the phone has made the second. */
async function meetAnOldCopy(cluster: Replicas): Promise<void> {
  cut(cluster, ['p1', 'g2']);
  await ask(cluster, 'p1', count(1));
  await runToMessage(cluster, 'p1', 2);
  cluster.heal();
  cluster.partition(['g1'], ['p1', 'g2']);
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'g2', to: 'p1', delayMs: LATE_MS });
  await cluster.runFor(250);
  cluster.heal();
  cluster.cutOneWay('p1', 'g2');
  await cluster.runFor(400);
  await ask(cluster, 'p1', count(10));
  await runToMessage(cluster, 'p1', 2);
  await expectSafeAnswer(
    cluster,
    LATE_MS,
    'p1 answered while its messages were lost. A late reply of g2 may have a copy of an earlier token for g1. If you retire on a cached copy, compare its clocks with those of your token.',
  );
}

/** The replies to late states of p1 bring a value that has risen by the count of p2, while the token of p1 is under way. */
async function seeAnotherCount(cluster: Replicas): Promise<void> {
  cluster.inject({ kind: 'link', atMs: 0, from: 'p1', to: 'g1', delayMs: LATE_MS });
  await ask(cluster, 'p1', count(1));
  await cluster.runFor(LATE_MS + 300);
  const retirement = cluster.request('p1', { kind: 'retire' });
  await ask(cluster, 'p2', count(10));
  await cluster.runFor(LATE_MS / 2);
  if (retirement.answered) cluster.crash('p1');
  // The cut takes every message of p1 that is under way.
  cluster.cutOneWay('p1', 'g1');
  await cluster.runFor(LATE_MS);
  await expectSafeAfterOutage(
    cluster,
    retirement,
    'p1 answered before its token had arrived. The value of a gateway also rises by the counts of other phones, so it proves nothing about a token. Answer when the phone holds no count and no token.',
  );
}

async function retireWithoutACount(cluster: Replicas): Promise<void> {
  const retirement = cluster.request('p1', { kind: 'retire' });
  await cluster.runFor(SETTLE_MS);
  cluster.expect(
    retirement.answered,
    `p1 has never counted, and has not answered retire in ${SETTLE_MS} ms`,
    retirement,
    'A phone without a count makes no handoff, so do not wait for the end of one. Check in onRequest, too, whether the phone holds no count and no token.',
  );
}

export const openTokens: readonly LabTest[] = [
  labTest<Crdts>({
    id: 'D23',
    title:
      'a phone waits for its last token before it retires, however long that takes, and for nothing else',
    reading: HANDOFF,
    guide: 'First make D4 pass. Answer retire when the phone holds no count and no token.',
    run: async (subject) => {
      await stayOffline(replicas(subject, CHAIN, invariants));
      await endOneOfTwoTokens(replicas(subject, { ...CHAIN, gateway: 2 }, invariants));
      await meetAnOldCopy(replicas(subject, { ...CHAIN, gateway: 2 }, invariants));
      await seeAnotherCount(replicas(subject, { ...CHAIN, phone: 2 }, invariants));
      await retireWithoutACount(replicas(subject, CHAIN, invariants));
    },
  }),
  labTest<Crdts>({
    id: 'D24',
    title: 'a gateway carries several tokens of one phone',
    reading: HANDOFF,
    guide:
      'First make D10 pass. Cache a token for each source and destination. A newer token of a phone does not replace its token for another gateway. The state that brings a token may have a far greater source clock, so fill slots before you discard any.',
    run: async (subject) => {
      const cluster = replicas(subject, { ...CHAIN, gateway: 3 }, invariants);
      const gateways = cluster.nodesOf('gateway');
      // The gateways are apart, so none can pass a token on before the next one arrives.
      for (const [index, near] of [...gateways, 'g2'].entries()) {
        cluster.partition(
          ['p1', near],
          ...gateways.filter((far) => far !== near).map((far) => [far]),
        );
        await ask(cluster, 'p1', count(10 ** index));
        await runToMessage(cluster, 'p1', 2);
        cluster.heal();
      }
      cluster.partition(['p1'], ['g1', 'g3']);
      await expectHandedOff(cluster);
    },
  }),
];
