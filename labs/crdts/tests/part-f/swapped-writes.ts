// Part F: a commit swaps two writes in the middle of a log. The log keeps its length and its last write.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { COMMITMENT } from '../readings.ts';
import { ask, replicas, settle } from '../replicas.ts';
import { plan, todoRules, uncommitted } from '../todo-rules.ts';

export const swappedWrites = labTest<Crdts>({
  id: 'F24',
  title: 'a device executes its log again when a commit only changes the order',
  reading: COMMITMENT,
  guide: 'First make F3 pass. A log can change its order without a new write.',
  run: async (subject) => {
    // The code chooses the tentative order, so each write commits first once.
    for (const [first, second] of [
      ['t2', 't3'],
      ['t3', 't2'],
    ] as const) {
      const cluster = replicas(subject, { todo: 3 }, todoRules);
      cluster.partition(['t1'], ['t2'], ['t3']);
      await ask(cluster, first, plan('shop', 9));
      await ask(cluster, second, plan('cook', 9));
      await cluster.runFor(SETTLE_MS);
      cluster.heal();
      cluster.partition(['t1', first], [second]);
      await cluster.runUntil(
        () => cluster.outputs('lists').some(({ data }) => data.committed.length > 0),
        { withinMs: SETTLE_MS, what: `t1 commits the write of ${first}` },
      );
      // The news of the commit is lost.
      cluster.heal();
      cluster.partition(['t1'], [first, second]);
      await cluster.runFor(SETTLE_MS);
      await ask(cluster, second, plan('call', 12));
      await cluster.runFor(SETTLE_MS);
      cluster.heal();
      await settle(cluster, uncommitted);
    }
  },
});
