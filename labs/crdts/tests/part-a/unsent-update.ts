// Part A: every message with an update is lost, and then its replica restarts.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { CONVERGENCE } from '../readings.ts';
import { ask, expectShown, reboot, replicas } from '../replicas.ts';
import { updatesAreLocal } from '../rules.ts';
import { count } from '../specifications.ts';

export const unsentUpdate = labTest<Crdts>({
  id: 'A28',
  title: 'an update whose messages were lost spreads after a restart',
  reading: CONVERGENCE,
  guide:
    'First make A15 pass. A replica that starts with a saved state cannot assume that its peers have it. Set the gossip timer in every onStart, and send that state without waiting for an update.',
  run: async (subject) => {
    const cluster = replicas(subject, { counter: 2 }, [updatesAreLocal]);
    cluster.partition(['c1'], ['c2']);
    await ask(cluster, 'c1', count(5));
    // A message that is sent at once must meet the cut link.
    await cluster.runFor(GOSSIP_MS / 2);
    await reboot(cluster, 'c1');
    await cluster.runFor(GOSSIP_MS / 2);
    cluster.heal();
    await cluster.runFor(SETTLE_MS);
    expectShown(
      cluster,
      cluster.nodes,
      5,
      `c1 counted 5 and restarted during a partition, which ended ${SETTLE_MS} ms ago`,
    );
  },
});
