// Part D: a gateway restarts while no node can tell it the count of the lower tier again.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { invariants } from '../handoff-rules.ts';
import { HANDOFF } from '../readings.ts';
import { ask, cut, reboot, replicas, settle, shownBy } from '../replicas.ts';
import { count, told } from '../specifications.ts';
import { expectExactSum } from './exact-sum.ts';

const LONG_MS = 5 * SETTLE_MS;

export const savedBound = labTest<Crdts>({
  id: 'D32',
  title: 'a gateway that restarts while the hub is away shows the next count of a phone',
  reading: HANDOFF,
  guide: 'First make D1, D3 and D13 pass.',
  run: async (subject) => {
    const cluster = replicas(subject, { hub: 1, gateway: 2, phone: 2 }, invariants);
    // The first count is never in a token of g1, so the value of g1 may not lag by it.
    cut(cluster, ['p1', 'g2'], ['p2', 'g1']);
    await ask(cluster, 'p2', count(10));
    await expectExactSum(cluster, 'p2 counted 10, and can reach only g2', undefined, LONG_MS);
    cluster.partition(['g1', 'p1'], ['h1', 'g2', 'p2']);
    await reboot(cluster, 'g1');
    await ask(cluster, 'p1', count(1));
    const judge = () => {
      const at = shownBy(cluster, 'g1');
      if (at?.data?.value === 11) return undefined;
      return {
        sentence: `g1 shows ${told(at?.data?.value)} instead of 11: it showed the 10 of p2, and restarted while it could reach only p1. Then p1 counted 1`,
        at,
        advice:
          'Save `below` with the rest of the state, and read it in onStart. If it begins at 0 again, the old value hides each new count until a hub replies.',
      };
    };
    await settle(cluster, judge, LONG_MS);
  },
});
