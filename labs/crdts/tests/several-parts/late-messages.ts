// Parts C and D: a message brings old data to a node that has moved on.

import { explainedTest, labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { deltaTrail } from '../causes/delta-trail.ts';
import { CHAIN, invariants } from '../handoff-rules.ts';
import { expectSecondGatewayToServe } from '../part-d/second-gateway.ts';
import { HANDOFF, INTERVALS } from '../readings.ts';
import { ask, cut, expectSettled, expectShown, replicas, settle } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { setRules } from '../set-replicas.ts';
import { adviceOnSize, storedBy } from '../sizes.ts';
import { add, count, remove } from '../specifications.ts';

const LARGEST_NODE = 4000;
const LONG = 'item'.padEnd(LARGEST_NODE, '.');

const lateDeltaTest = labTest<Crdts>({
  id: 'C12',
  title: 'a late delta with a removed element does not stay in the buffer',
  reading: INTERVALS,
  guide: 'First make C6 pass. When all peers have acknowledged everything, the buffer is empty.',
  run: async (subject) => {
    const cluster = replicas(subject, { delta: 3 }, setRules);
    cluster.partition(['d1', 'd2'], ['d3']);
    await ask(cluster, 'd1', add(LONG));
    await cluster.runFor(SETTLE_MS);
    expectShown(cluster, ['d2'], [LONG], 'd1 added it, and can reach d2');
    cluster.heal();
    cluster.partition(['d1'], ['d2', 'd3']);
    await ask(cluster, 'd2', remove(LONG));
    await ask(cluster, 'd1', add('milk'));
    await cluster.runFor(450);
    // d1 now sends both of its adds to d3, which has the remove already.
    cluster.heal();
    await expectSettled(cluster, ['milk'], 'd1 added milk, and d2 removed the long element');
    await cluster.runFor(SETTLE_MS);
    for (const node of cluster.nodes) {
      const size = storedBy(cluster, node);
      cluster.expect(
        size <= LARGEST_NODE,
        `${node} keeps ${size} characters, although all replicas have shown only milk for seconds; ${LARGEST_NODE} are allowed`,
        cluster.delivered((act) => act.node === node).at(-1),
        adviceOnSize(
          cluster,
          node,
          'Drop each delta that all peers have acknowledged, the latest one too. If you send no delta back to its sender, that peer never acknowledges it: send the number of the interval all the same, or do not wait for that peer.',
        ),
      );
    }
  },
});

/** The guide is about the buffer, so a wrong value needs advice of its own. */
export const lateDelta = explainedTest(lateDeltaTest, deltaTrail);

export const lateBound = labTest<Crdts>({
  id: 'D13',
  title:
    'a state with a smaller value does not hide the next count of a phone while the hub is away',
  reading: HANDOFF,
  guide:
    'First make D11 pass. Only raise `below`: a late state of a hub or of another gateway has a smaller number.',
  run: async (subject) => {
    const cluster = replicas(subject, { ...CHAIN, gateway: 2 }, invariants);
    cut(cluster, ['p1', 'g2']);
    // These states have the value 0, and are the last ones that g1 gets from their senders.
    for (const from of ['h1', 'g2'])
      cluster.inject({ kind: 'link', atMs: 0, from, to: 'g1', delayMs: 2 * SETTLE_MS, forMs: 300 });
    await cluster.runFor(300);
    await ask(cluster, 'p1', count(10));
    await cluster.runFor(1.5 * SETTLE_MS);
    expectShown(cluster, cluster.nodes, 10, 'p1 counted 10');
    cluster.crash('h1');
    cluster.crash('g2');
    await cluster.runFor(SETTLE_MS / 2 + 50);
    await ask(cluster, 'p1', count(1));
    await settle(cluster, wrongCount);
    await expectSecondGatewayToServe(subject);
  },
});
