// Part B: a command loses its slot, and its client finds the same leader again.

import { explainedTest, labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import { withGuide } from '../causes/guides.ts';
import { whereItStops } from '../causes/log-stalls.ts';
import { nothingSaved } from '../causes/missing-steps.ts';
import { append, except, getDone, lastHeardBy, logCluster, put } from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { connectOnly, favour, finish } from '../steering.ts';

const displaced = labTest<ReplicatedLog>({
  id: 'B83',
  title: 'a replica that leads again proposes a command anew that has lost its slot',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'A vote or a proposal of an earlier ballot does not show that a command is still under way. Drop a request as a copy only if its command is chosen, or open in your present ballot.',
  run: async (subject) => {
    const cluster = logCluster(subject, { replicas: 5, clients: 2, invariants: logLaws });
    await getDone(cluster, 'c1', put('x', ''));
    await cluster.runFor(2 * HEARTBEAT_MS);
    const first = lastHeardBy(cluster, 'c1');
    const [away = '', ...rest] = except(cluster, first);
    // One replica stays down, so the others keep their old slots.
    cluster.crash(away);
    connectOnly(cluster, first, 'c1');
    cluster.request('c1', append('x', 'a'));
    await cluster.runFor(ROUND_TRIP_MS);
    connectOnly(cluster, ...rest, 'c2');
    await getDone(cluster, 'c2', append('x', 'b'));
    // The first leader learns that the slot of a holds b.
    connectOnly(cluster, first, ...rest);
    await cluster.runFor(3 * HEARTBEAT_MS);
    await favour(cluster, first, rest);
    await finish(cluster);
  },
});

export const displacedCommand: LabTest = explainedTest(
  displaced,
  nothingSaved,
  withGuide(whereItStops),
);
