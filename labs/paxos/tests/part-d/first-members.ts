// Part D: the members before the first change.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ANSWER_WITHIN_MS, put } from '../log-cluster.ts';
import { logLaws as invariants } from '../log-laws.ts';
import { nodesWith, OLD } from './nodes.ts';

const NODES = nodesWith({ clients: 1 });

export const firstMembers: LabTest = labTest<ReplicatedLog>({
  id: 'D22',
  title: 'any two of r1, r2 and r3 are enough at first',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'The first members are replicasOf([this.id, ...this.peers]).slice(0, FIRST_MEMBERS). A majority of these three is enough, for promises and for acceptances.',
  run: async (subject) => {
    for (const down of OLD) {
      const cluster = subject.cluster({ nodes: NODES, invariants, network: { delayMs: 5 } });
      for (const replica of [down, 'r4', 'r5']) cluster.crash(replica);
      const asked = cluster.request('c1', put('x', 'a'));
      await cluster.runUntil(() => asked.answered, {
        withinMs: ANSWER_WITHIN_MS,
        what: `c1 is answered: ${OLD.filter((member) => member !== down).join(' and ')} are up, two of the three members`,
      });
    }
  },
});
