// Parts A and D: a node may stop sending a state that a peer has acknowledged.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { CHAIN, invariants } from '../handoff-rules.ts';
import { expectSameShareToBeMerged } from '../part-a/same-share.ts';
import { CONVERGENCE, HANDOFF } from '../readings.ts';
import {
  ask,
  cut,
  expectSettled,
  expectShown,
  reboot,
  type Replicas,
  replicas,
} from '../replicas.ts';
import { updatesAreLocal } from '../rules.ts';
import { count } from '../specifications.ts';

const FOR_EACH_PEER =
  'If you stop sending an acknowledged state, keep the acknowledgement of each peer apart.';

/** Leaves one link, and gives gossip its time. */
async function connectOnly(cluster: Replicas, ...pair: readonly NodeId[]): Promise<void> {
  cluster.heal();
  cluster.partition(
    pair,
    cluster.nodes.filter((node) => !pair.includes(node)),
  );
  await cluster.runFor(SETTLE_MS);
}

export const quietCounters = labTest<Crdts>({
  id: 'A24',
  title: 'a replica passes on a state that has not changed its value, to a peer that was away',
  reading: CONVERGENCE,
  guide: `First make A8 pass. A merge may change the state and leave the value as it was: that state is news, too, so keep it and pass it on. A peer that has your value may still lack your state. If the state is right, only the output is missing: show each new value, also 0. ${FOR_EACH_PEER}`,
  run: async (subject) => {
    const cluster = replicas(subject, { counter: 3 }, [updatesAreLocal]);
    await cluster.runFor(SETTLE_MS);
    cluster.partition(['c1', 'c3'], ['c2']);
    await ask(cluster, 'c1', count(5));
    await cluster.runFor(SETTLE_MS);
    cut(cluster, ['c1', 'c3']);
    await ask(cluster, 'c1', count(-5));
    await cluster.runFor(50);
    await connectOnly(cluster, 'c1', 'c2');
    await connectOnly(cluster, 'c2', 'c3');
    expectShown(
      cluster,
      cluster.nodes,
      0,
      'c1 counted 5, which reached c3, and then -5. Then c2 was connected only with c1, and after that only with c3',
    );
    expectSameShareToBeMerged(subject.functions());
  },
});

export const quietHubs = labTest<Crdts>({
  id: 'D27',
  title: 'a hub that was away gets the count, also from a hub that has restarted',
  reading: HANDOFF,
  guide: `First make D1 pass. ${FOR_EACH_PEER} After a restart, take no peer to have your state unless your disk says so.`,
  run: async (subject) => {
    for (const hub of [3, 2]) {
      const cluster = replicas(subject, { ...CHAIN, hub }, invariants);
      const isRestarted = hub === 2;
      await cluster.runFor(500);
      cluster.partition(
        ['h2'],
        cluster.nodes.filter((node) => node !== 'h2'),
      );
      await ask(cluster, 'p1', count(1));
      await cluster.runFor(SETTLE_MS);
      if (isRestarted) await reboot(cluster, 'h1');
      // The partition also takes the last message from before the crash.
      await cluster.runFor(50);
      cluster.heal();
      await expectSettled(
        cluster,
        1,
        `p1 counted 1 while h2 was away${isRestarted ? ', h1 restarted' : ''}, and all links work again`,
      );
    }
  },
});
