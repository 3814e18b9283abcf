// Part D: a scene for a leader that answers a get without a slot.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { cutOff, doneWith, get, getDone, lastHeardBy, put } from '../log-cluster.ts';
import { logLaws as invariants } from '../log-laws.ts';
import { ALONE_MS, runAtMost } from '../steering.ts';
import { nodesWith, OLD, SPARE } from './nodes.ts';

export const outsideReads: LabTest = labTest<ReplicatedLog>({
  id: 'D30',
  title: 'replicas that are no members cannot confirm a get',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: 'First make D1 and D22 pass.',
  run: async (subject) => {
    const nodes = nodesWith({ clients: 2 });
    const cluster = subject.cluster({ nodes, invariants, network: { delayMs: 5 } });
    await getDone(cluster, 'c1', put('x', 'old'));
    const leader = lastHeardBy(cluster, 'c1');
    const member = OLD.includes(leader) ? leader : 'r1';
    cutOff(cluster, 'c1', member, ...SPARE);
    await getDone(cluster, 'c2', put('x', 'new'));
    const asked = cluster.request('c1', get('x'));
    await runAtMost(cluster, ALONE_MS, () => asked.answered);
    cluster.heal();
    const result = await doneWith(cluster, asked);
    cluster.expect(
      result === 'new',
      `c1 read '${result}' after x ← new was answered. It was cut off with ${member}, r4 and r5, of which only ${member} is a member`,
      asked,
      'Let a get take a slot. If other replicas confirm the leader instead, only a majority of the members counts.',
    );
  },
});
