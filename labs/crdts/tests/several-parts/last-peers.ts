// Parts C, D and F: the last peers of a node matter as much as the first.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { CHAIN, expectHandedOff, invariants } from '../handoff-rules.ts';
import { COMMITMENT, HANDOFF, INTERVALS } from '../readings.ts';
import { ask, replicas, settle } from '../replicas.ts';
import { wrongSet } from '../rules.ts';
import { setRules } from '../set-replicas.ts';
import { add, count } from '../specifications.ts';
import { plan, todoRules, uncommitted } from '../todo-rules.ts';

const EVERY_PEER =
  'Serve every peer. If all replicas choose the same few, the others hear nothing.';

export const manyDeltaReplicas = labTest<Crdts>({
  id: 'C26',
  title: 'deltas reach each of six replicas',
  reading: INTERVALS,
  guide: `First make C3 pass. ${EVERY_PEER}`,
  run: async (subject) => {
    const cluster = replicas(subject, { delta: 6 }, setRules);
    await ask(cluster, 'd1', add('milk'));
    await ask(cluster, 'd6', add('tea'));
    await settle(cluster, wrongSet);
  },
});

export const manyGateways = labTest<Crdts>({
  id: 'D25',
  title: 'a phone hands its count off to the last of four gateways',
  reading: HANDOFF,
  guide:
    'First make D1 pass. A phone tries every gateway: any of them may be the only one that it reaches.',
  run: async (subject) => {
    const cluster = replicas(subject, { ...CHAIN, gateway: 4 }, invariants);
    cluster.partition(['p1'], ['g1', 'g2', 'g3']);
    await ask(cluster, 'p1', count(1));
    const tries = () => cluster.sent(({ node }) => node === 'p1');
    const hasTried = () => tries().some(({ to }) => to === 'g4');
    while (!hasTried() && cluster.nowMs < 5 * SETTLE_MS) await cluster.runFor(500);
    cluster.expect(
      hasTried(),
      `p1 can reach only g4, and has sent it nothing in ${5 * SETTLE_MS} ms`,
      tries().at(-1),
    );
    await expectHandedOff(cluster);
  },
});

export const manyDevices = labTest<Crdts>({
  id: 'F22',
  title: 'writes and commits reach each of six devices',
  reading: COMMITMENT,
  guide: `First make F2 pass. ${EVERY_PEER}`,
  run: async (subject) => {
    const cluster = replicas(subject, { todo: 6 }, todoRules);
    await ask(cluster, 't6', plan('shop', 9));
    await settle(cluster, uncommitted);
  },
});
