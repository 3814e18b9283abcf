// Part E. A scene of E13: a saga of the journal is stuck after a restart, and the other sagas go on.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { SAGA } from '../../scenarios/clusters.ts';
import { ends, isolate, WITHIN_MS } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { sagaOrder } from './saga-rules.ts';
import { saga } from './sagas.ts';

export async function recoversSideBySide(subject: Subject<Transactions>): Promise<void> {
  for (const order of [
    ['s3', 's2'],
    ['s2', 's3'],
  ]) {
    const cluster = subject.cluster({ nodes: SAGA, invariants: [sagaOrder] });
    isolate(cluster, 's2', 's3');
    const ids = order.map((last) => cluster.request('c1', saga(undefined, ['s1', last])).id);
    const [free, stuck] = ['s2', 's3'].map((last) => ids[order.indexOf(last)]);
    await cluster.runUntil(() => cluster.outputs('performed').length >= order.length, {
      withinMs: WITHIN_MS,
      what: 's1 performs its steps of r1 and r2',
    });
    for (const node of ['c1', 's1'])
      cluster.inject({ kind: 'crash', atMs: cluster.nowMs + 1, node, forMs: 20 });
    await cluster.runFor(30);
    cluster.heal();
    isolate(cluster, 's3');
    const situation = `c1 and s1 restarted while r1 and r2 were open. Only ${stuck} needs the silent s3`;
    const advice =
      'Open sagas do not take turns, also after a restart. In onStart, go on with all sagas of the journal at once. A restarted coordinator or service takes new sagas as before.';
    const newer = cluster.request('c1', saga(undefined, ['s1', 's2']));
    await answeredIn(cluster, newer, `${situation}. ${newer.id} came after the restart`, advice);
    await ends(cluster, newer, 'committed', `all its steps are possible. ${situation}`, advice);
    const count = (kind: 'performed' | 'compensated') =>
      cluster.outputs(kind).filter(({ data }) => data?.saga === free).length;
    await cluster.runUntil(() => count('performed') - count('compensated') !== 1, {
      withinMs: WITHIN_MS,
      what: `${free} ends with both of its steps in effect, or none`,
      cause: () => ({
        sentence: situation,
        at: cluster.acts.findLast(({ kind, node }) => kind === 'started' && node === 'c1'),
        advice,
      }),
    });
  }
}
