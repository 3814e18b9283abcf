// Part C: a delta changes the dots of a replica, and leaves its value as it is.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { INTERVALS } from '../readings.ts';
import { ask, cut, expectSettled, replicas } from '../replicas.ts';
import { setRules } from '../set-replicas.ts';
import { add, remove } from '../specifications.ts';

export const unseenDelta = labTest<Crdts>({
  id: 'C13',
  title: 'a delta that changes only dots is merged and passed on',
  reading: INTERVALS,
  guide:
    'First make C4 pass. To tell whether a delta is news, compare dots and contexts. The value stays the same when an element gets a second dot. If a dot was never sent: only an acknowledgement shows that a peer has your deltas, and a delta from that peer does not.',
  run: async (subject) => {
    const cluster = replicas(subject, { delta: 3 }, setRules);
    cut(cluster, ['d1', 'd3']);
    for (const node of cluster.nodes) await ask(cluster, node, add('milk'));
    await expectSettled(cluster, ['milk'], 'each replica added it');
    await ask(cluster, 'd3', remove('milk'));
    await expectSettled(
      cluster,
      [],
      'each replica added milk, and d3 removed it when all three adds had had time to reach it',
    );
  },
});
