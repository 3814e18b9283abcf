// Part D: a node crashes inside its onStart, while it begins a new epoch.

import { forEachInterruptedStart, labTest } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { aggregators } from '../aggregators.ts';

export const interruptedStart = labTest<Aggregation>({
  id: 'D15',
  title: 'a node that crashes inside onStart does not return to an old epoch',
  reading: { work: 'jelasity-2005', section: 'Epochs' },
  guide:
    'First make D5 pass. A node may crash after any step of onStart. So onStart must not delete or reset the saved epoch, even if it writes the next one a moment later.',
  run: (subject) =>
    forEachInterruptedStart(async (interrupt) => {
      // The books would object first, with advice that says nothing about onStart.
      const cluster = aggregators(subject, 2, { invariants: [] });
      const lastHeld = () => cluster.outputs('holds').findLast(({ node }) => node === 'n2');
      await cluster.runFor(1);
      const first = cluster.need(lastHeld(), 'n2 has started, and has not output its mass');
      await interrupt(cluster, 'n2');
      const last = lastHeld() ?? first;
      cluster.expect(
        last.data.epoch > first.data.epoch,
        `n2 had mass in epoch ${first.data.epoch}. After a crash, and another one at its next start, it is in epoch ${last.data.epoch}`,
        last,
      );
    }),
});
