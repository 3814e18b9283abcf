// Part D: a node misses several epochs, joins the last one, and crashes.

import { labTest } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { aggregators, allIsHome } from '../aggregators.ts';
import { cycles } from '../sites.ts';
import { crashAfterFirstReceipt } from './interrupted-join.ts';

const CRASHES = 3;

export const skippedEpochs = labTest<Aggregation>({
  id: 'D16',
  title: 'a node that has skipped epochs begins a later one after its crash',
  reading: { work: 'jelasity-2005', section: 'Epochs' },
  guide:
    'First make D5 pass. When you join an epoch, write its number to the disk. It may be greater than yours by more than one.',
  run: async (subject, { seed }) => {
    const cluster = aggregators(subject, 2, { seed });
    for (let crash = 1; crash <= CRASHES; crash++) {
      cluster.inject({ kind: 'crash', atMs: 200 * crash, node: 'n2', forMs: 100 });
    }
    cluster.partition(['n1'], ['n2']);
    await cluster.runFor(cycles(1.5));
    cluster.heal();
    const settle = (what: string) =>
      cluster.runUntil(() => allIsHome(cluster), {
        withinMs: cycles(10),
        what: `${what}, and both nodes hold all mass of one epoch`,
      });
    await settle(`n2 has crashed ${CRASHES} times`);
    await cluster.runFor(cycles(1.5));
    cluster.crash('n1');
    await cluster.runFor(100);
    cluster.restart('n1');
    await cluster.runFor(1);
    await settle('n1 has crashed, too');
    await crashAfterFirstReceipt(subject, seed);
  },
});
