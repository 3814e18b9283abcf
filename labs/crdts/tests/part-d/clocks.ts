// Part D: the clocks of handoffs reach two digits.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS } from '../../given.ts';
import { CHAIN, expectRetired, invariants } from '../handoff-rules.ts';
import { HANDOFF } from '../readings.ts';
import { ask, replicas, settle } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { count } from '../specifications.ts';

const HANDOFFS = 12;

export const manyHandoffs = labTest<Crdts>({
  id: 'D15',
  title: 'twelve handoffs of one phone end, although a message of each is late',
  reading: HANDOFF,
  guide:
    'First make D2 pass. A late message opens a slot that only a greater source clock ends. Compare all clocks as numbers: as text, 10 sorts before 9.',
  run: async (subject) => {
    const cluster = replicas(subject, CHAIN, invariants);
    const late = { from: 'p1', to: 'g1', delayMs: 3.2 * GOSSIP_MS, forMs: GOSSIP_MS };
    await cluster.runFor(GOSSIP_MS / 2);
    for (let handoff = 0; handoff < HANDOFFS; handoff++) {
      // The first message with the new count arrives after its handoff.
      cluster.inject({ kind: 'link', atMs: cluster.nowMs, ...late });
      await ask(cluster, 'p1', count(1));
      await cluster.runFor(5 * GOSSIP_MS);
    }
    await settle(cluster, wrongCount);
    await expectRetired(cluster, [cluster.request('p1', { kind: 'retire' })]);
  },
});
