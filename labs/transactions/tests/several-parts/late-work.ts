// Parts A and B. Work reaches a participant that has given the transaction up.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import {
  ATOMIC_COMMITMENT as reading,
  begin,
  settle,
  twoPhaseRules,
  untilPrepared,
  work,
} from '../commit-rules.ts';
import { crashPoints, spread, WITHIN_MS } from '../run.ts';

const spec = { nodes: TWO_PHASE, invariants: twoPhaseRules, network: { delayMs: 5 } };

export const workAfterACrash = labTest<Transactions>({
  id: 'A9',
  title: 'a participant that crashes while it votes no keeps to its output',
  reading,
  guide:
    "Sync an abort before you output 'decided'. After a restart, the record keeps late work from getting a yes.",
  run: async (subject) => {
    const calm = subject.cluster(spec);
    begin(calm, 't1', 'p3');
    await settle(calm);
    for (const crash of spread(crashPoints(calm, ['p3']), 20)) {
      const cluster = subject.cluster({ ...spec, faults: [{ ...crash, forMs: 1 }] });
      begin(cluster, 't1', 'p3');
      work(cluster, 'p3', 't1', crash.atMs + 10);
      await cluster.runFor(PATIENCE_MS);
      await settle(cluster);
    }
  },
});

export const workAfterHelp = labTest<Transactions>({
  id: 'B8',
  title: 'a participant that told another one to abort never votes yes',
  reading,
  guide:
    'A participant that is asked before its vote records an abort and syncs, even without work. Only then does it tell the asker.',
  run: async (subject) => {
    const delayMs = 6 * PATIENCE_MS;
    for (const restart of ['never', 'after its message', 'after the decisions']) {
      const cluster = subject.cluster({
        ...spec,
        faults: [{ kind: 'link', atMs: 0, from: 'c1', to: 'p3', delayMs }],
      });
      begin(cluster, 't1', 'p3');
      await untilPrepared(cluster, 'p1', 'p2');
      cluster.crash('c1');
      const restartP3 = () =>
        cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'p3', forMs: 1 });
      if (restart === 'after its message') {
        await cluster.runUntil(() => cluster.sent(({ node }) => node === 'p3').length > 0, {
          withinMs: WITHIN_MS,
          what: 'p3 answers a participant in doubt',
        });
        await cluster.runFor(1);
        restartP3();
      }
      await settle(cluster);
      if (restart === 'after the decisions') restartP3();
      work(cluster, 'p3', 't1', Math.max(delayMs, cluster.nowMs + 10));
      await cluster.runFor(delayMs);
      const yes = cluster.outputs('prepared').find(({ node }) => node === 'p3');
      const abort = cluster.outputs('decided').find(({ node }) => node !== 'p3');
      cluster.expect(
        yes === undefined,
        `p3 voted yes on t1 after ${abort?.node} had aborted it in #${abort?.event}, which only a promise of p3 could allow. A slow coordinator would now commit`,
        yes,
      );
    }
  },
});
