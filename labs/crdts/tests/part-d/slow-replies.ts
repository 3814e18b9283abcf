// Part D: a phone asks in many rounds, and makes its token for the slot of the first reply.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { CHAIN, invariants } from '../handoff-rules.ts';
import { HANDOFF } from '../readings.ts';
import { ask, replicas } from '../replicas.ts';
import { count } from '../specifications.ts';
import { expectExactSum } from './exact-sum.ts';

const LATE_MS = 2000;

export const slowReplies = labTest<Crdts>({
  id: 'D33',
  title: 'a slot stays open while its source repeats its state',
  reading: HANDOFF,
  guide:
    'First make D2 pass. A repeated state must leave the open slot as it is, however often it comes: the source may make its token for the first reply. Only that token or a greater source clock ends the slot.',
  run: async (subject) => {
    const cluster = replicas(subject, CHAIN, invariants);
    cluster.inject({ kind: 'link', atMs: 0, from: 'g1', to: 'p1', delayMs: LATE_MS });
    await ask(cluster, 'p1', count(1));
    await cluster.runFor(2 * LATE_MS);
    cluster.heal();
    await expectExactSum(
      cluster,
      `p1 counted 1, and each reply of g1 took ${LATE_MS} ms. So p1 could repeat its state many times before it heard of its slot`,
    );
  },
});
