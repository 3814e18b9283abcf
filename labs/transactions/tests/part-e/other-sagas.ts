// Part E. Scenes of E13: neither the end of another saga, nor its name, nor the age of the run decides a saga.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { SAGA } from '../../scenarios/clusters.ts';
import { answered, ends } from '../run.ts';
import { sagaOrder } from './saga-rules.ts';
import { saga } from './sagas.ts';

const spec = { nodes: SAGA, invariants: [sagaOrder], network: { delayMs: 5 } };
const SILENCE_MS = 3 * PATIENCE_MS;

export async function outlivesARefusal(subject: Subject<Transactions>): Promise<void> {
  const cluster = subject.cluster(spec);
  const older = cluster.request('c1', saga());
  cluster.request('c1', saga('s1'));
  const newer = cluster.request('c1', saga());
  for (const asked of [older, newer])
    await ends(
      cluster,
      asked,
      'committed',
      'all its steps are possible, and nothing failed. Only r2 had a step that was refused',
      'A refusal turns back only its own saga. Keep the direction with each saga, not in one field for all.',
    );
}

/** r1 begins after r10 has been refused. */
export async function followsALongerName(subject: Subject<Transactions>): Promise<void> {
  const cluster = subject.cluster(spec);
  const late = cluster.request('c1', saga(), { atMs: 2 * PATIENCE_MS });
  await answered(cluster, ...Array.from({ length: 9 }, () => cluster.request('c1', saga('s1'))));
  await ends(
    cluster,
    late,
    'committed',
    'all its steps are possible, and nothing failed. r2 to r10 had been refused before it began',
    "Keep one record for each saga, and compare whole names: 'r10' begins with 'r1'.",
  );
}

export async function givesUpLateInARun(subject: Subject<Transactions>): Promise<void> {
  const cluster = subject.cluster(spec);
  await cluster.runFor(2 * SILENCE_MS);
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: [['c1', 's2']], forMs: SILENCE_MS });
  await ends(
    cluster,
    cluster.request('c1', saga()),
    'aborted',
    `s2 was silent for ${SILENCE_MS} ms. The saga began at ${2 * SILENCE_MS} ms`,
    'Wait at most twice PATIENCE_MS for a step, also late in a run. setTimer takes a delay, not the time of the deadline.',
  );
}
