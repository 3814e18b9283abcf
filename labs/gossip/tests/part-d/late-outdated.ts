// Part D: outdated comes when its receiver has joined the epoch, and has lost a transfer in it.

import { labTest } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { aggregators, allIsHome } from '../aggregators.ts';
import { cycles } from '../sites.ts';

export const lateOutdated = labTest<Aggregation>({
  id: 'D17',
  title: 'a late outdated does not end the wait for a transfer of the new epoch',
  reading: { work: 'jelasity-2005', section: 'Epochs' },
  guide:
    'First make D5 pass. An outdated that names your own epoch answers a transfer that you have forgotten already. Ignore it, and keep the transfers that wait.',
  run: async (subject, { seed }) => {
    const cluster = aggregators(subject, 2, {
      seed,
      faults: [
        { kind: 'crash', atMs: cycles(1.6), node: 'n2', forMs: 100 },
        { kind: 'rule', atMs: 0, message: 'outdated', verdict: 'delay', byMs: cycles(1.5) },
        {
          kind: 'rule',
          atMs: cycles(2.5),
          forMs: cycles(1),
          from: 'n1',
          message: 'transfer',
          verdict: 'drop',
        },
      ],
    });
    await cluster.runFor(cycles(5.5));
    await cluster.runUntil(() => allIsHome(cluster), {
      withinMs: cycles(10),
      what: 'n2 has crashed, and both nodes hold all mass of one epoch',
    });
  },
});
