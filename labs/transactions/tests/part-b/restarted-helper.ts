// Part B. A participant with work aborts for an asker, and restarts before it is asked for its vote. Or it is asked after a restart.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import {
  ATOMIC_COMMITMENT as reading,
  begin,
  twoPhaseRules,
  untilPrepared,
  work,
} from '../commit-rules.ts';
import { helpsAfterARestart, staysInDoubtAfterARestart } from './restarted-voters.ts';

export const restartedHelper = labTest<Transactions>({
  id: 'B14',
  title: 'an abort for an asker outlasts a restart, and a restarted helper goes by its journal',
  reading,
  guide: 'First make B8 and B10 pass.',
  run: async (subject) => {
    // The first question comes after PATIENCE_MS, or up to twice as late.
    for (const workAtMs of [400, 800]) {
      const delayMs = workAtMs + PATIENCE_MS - 50;
      const cluster = subject.cluster({
        nodes: TWO_PHASE,
        invariants: twoPhaseRules,
        network: { delayMs: 5 },
        faults: [
          { kind: 'link', atMs: 0, from: 'c1', to: 'p3', delayMs },
          { kind: 'crash', atMs: delayMs - 10, node: 'p3', forMs: 1 },
        ],
      });
      begin(cluster, 't1', 'p3');
      work(cluster, 'p3', 't1', workAtMs);
      await untilPrepared(cluster, 'p1', 'p2');
      cluster.crash('c1');
      await cluster.runFor(delayMs + 100);
      const yes = cluster.outputs('prepared').find(({ node }) => node === 'p3');
      const abort = cluster.outputs('decided').find(({ node }) => node === 'p3');
      cluster.expect(
        yes === undefined || abort === undefined || yes.event < abort.event,
        `p3 voted yes on t1 after its restart, although it had aborted t1 in #${abort?.event}`,
        yes,
        'If your journal holds work without a vote, a restart brings that work back. Sync its abort before you output it or tell an asker.',
      );
    }
    await staysInDoubtAfterARestart(subject);
    for (const without of [undefined, 'p3']) await helpsAfterARestart(subject, without);
  },
});
