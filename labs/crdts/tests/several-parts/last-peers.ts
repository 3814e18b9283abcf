// Parts C, D and F: the last peers of a node matter as much as the first, and their names may have two digits.

import { explainedTest, labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { CHAIN, expectHandedOff, invariants } from '../handoff-rules.ts';
import { expectExactSum } from '../part-d/exact-sum.ts';
import { expectDevicesApart, longNames } from '../part-f/similar-devices.ts';
import { COMMITMENT, HANDOFF, INTERVALS } from '../readings.ts';
import { ask, cut, replicas, type Replicas, settle } from '../replicas.ts';
import { wrongSet } from '../rules.ts';
import { setRules } from '../set-replicas.ts';
import { add, count } from '../specifications.ts';
import { plan, todoRules, uncommitted } from '../todo-rules.ts';
import { expectSoon } from './shown-soon.ts';

const EVERY_PEER =
  'Serve every peer. If all replicas choose the same few, the others hear nothing.';

/** A relay may skip the peer from which a delta came, but no peer whose name begins alike. */
async function expectRelayBetween(
  subject: Subject<Crdts>,
  from: NodeId,
  to: NodeId,
): Promise<void> {
  const nodes = { [from]: 'delta', d2: 'delta', [to]: 'delta' };
  const cluster = subject.cluster({ nodes, network: { delayMs: 5 }, invariants: setRules });
  cut(cluster, [from, to]);
  await ask(cluster, from, add('milk'));
  await expectSoon(
    cluster,
    to,
    ['milk'],
    `${from} added it, and both can reach d2`,
    "First make C4 pass. Compare whole names when you look for the source of a delta or for an acknowledgement: 'd10' begins with 'd1'.",
  );
}

/** Lets `source` reach only the last of `nodes`, and expects it to try that one when p1 has counted. */
async function expectLastToBeTried(
  cluster: Replicas,
  source: NodeId,
  nodes: readonly NodeId[],
): Promise<void> {
  const last = nodes.at(-1);
  cluster.partition([source], nodes.slice(0, -1));
  await ask(cluster, 'p1', count(1));
  const tries = () => cluster.sent(({ node }) => node === source);
  const hasTried = () => tries().some(({ to }) => to === last);
  while (!hasTried() && cluster.nowMs < 5 * SETTLE_MS) await cluster.runFor(500);
  cluster.expect(
    hasTried(),
    `${source} can reach only ${last} in the next lower tier, and has sent it nothing in ${5 * SETTLE_MS} ms`,
    tries().at(-1),
  );
}

export const manyDeltaReplicas = labTest<Crdts>({
  id: 'C26',
  title: 'deltas reach each of six replicas, and replicas with similar names',
  reading: INTERVALS,
  guide: `First make C3 pass. ${EVERY_PEER}`,
  run: async (subject) => {
    const cluster = replicas(subject, { delta: 6 }, setRules);
    await ask(cluster, 'd1', add('milk'));
    await ask(cluster, 'd6', add('tea'));
    await settle(cluster, wrongSet);
    await expectRelayBetween(subject, 'd10', 'd1');
    await expectRelayBetween(subject, 'd1', 'd10');
  },
});

export const manyGateways = labTest<Crdts>({
  id: 'D25',
  title: 'a count is handed off to the last of four gateways, and to the last of four hubs',
  reading: HANDOFF,
  guide:
    'First make D1 pass. A phone tries every gateway, and a gateway every hub: any of them may be the only one that it reaches.',
  run: async (subject) => {
    const cluster = replicas(subject, { ...CHAIN, gateway: 4 }, invariants);
    await expectLastToBeTried(cluster, 'p1', cluster.nodesOf('gateway'));
    await expectHandedOff(cluster);
    const hubs = replicas(subject, { ...CHAIN, hub: 4 }, invariants);
    await expectLastToBeTried(hubs, 'g1', hubs.nodesOf('hub'));
    await expectExactSum(
      hubs,
      'p1 counted 1, and of the four hubs g1 can reach only h4',
      'First make D1 pass. There may be any number of hubs. Each exchanges states with all others, keeps the held count of each, and shows the sum of them all.',
      5 * SETTLE_MS,
    );
  },
});

const sixDevices = labTest<Crdts>({
  id: 'F22',
  title: 'writes and commits reach each of six devices, and devices with similar names',
  reading: COMMITMENT,
  guide: `First make F2 pass. ${EVERY_PEER} Keep the name and the timestamp of a write apart: t1 with 11 is not t11 with 1.`,
  run: async (subject) => {
    const cluster = replicas(subject, { todo: 6 }, todoRules);
    await ask(cluster, 't6', plan('shop', 9));
    await settle(cluster, uncommitted);
    await expectDevicesApart(subject);
  },
});

export const manyDevices = explainedTest(sixDevices, longNames);
