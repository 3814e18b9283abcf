// Part E. Scenes of E10, in which a saga is half done for minutes.

import { LONG_PAUSE, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { SAGA } from '../../scenarios/clusters.ts';
import { longWait } from '../long-wait.ts';
import { isolate, type Run, WITHIN_MS } from '../run.ts';
import { noneIsHalfDone, sagaOrder } from './saga-rules.ts';
import { saga } from './sagas.ts';

async function halfDone(subject: Subject<Transactions>): Promise<Run> {
  const { maxEvents } = LONG_PAUSE;
  const cluster = subject.cluster({ nodes: SAGA, invariants: [sagaOrder], maxEvents });
  cluster.request('c1', saga('s3'));
  await cluster.runUntil(() => cluster.outputs('performed').length >= 2, {
    withinMs: WITHIN_MS,
    what: 's1 and s2 perform their steps',
  });
  return cluster;
}

async function turnsBack(cluster: Run, sentence: string, advice: string): Promise<void> {
  await cluster.runUntil(() => noneIsHalfDone(cluster), {
    withinMs: WITHIN_MS,
    what: 'r1 ends with none of its steps in effect',
    cause: () => ({ sentence, at: cluster.acts.findLast(({ node }) => node === 'c1'), advice }),
  });
}

export async function stuckCompensation(subject: Subject<Transactions>): Promise<void> {
  const cluster = await halfDone(subject);
  isolate(cluster, 's2');
  await cluster.runFor(3 * WITHIN_MS);
  await longWait(cluster);
  cluster.heal();
  await turnsBack(
    cluster,
    's2 was cut off for minutes after its step',
    'Repeat a compensation until it has its reply, with no limit on the tries or on the time. If the interval grows, stop its growth at half a second.',
  );
}

export async function lateRestart(subject: Subject<Transactions>): Promise<void> {
  const cluster = await halfDone(subject);
  cluster.crash('c1');
  await longWait(cluster);
  cluster.restart('c1');
  await turnsBack(
    cluster,
    'c1 was down for two minutes in the middle of r1',
    'First make E4 pass. In onStart, go on with every saga of the journal that has not ended, however old it is.',
  );
}
