// Part A. The nodes keep several transactions apart, and forget none.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import {
  agreement,
  ATOMIC_COMMITMENT as reading,
  begin,
  settle,
  twoPhaseRules,
  validity,
} from '../commit-rules.ts';
import { commitsAnEmptyChange } from '../empty-change.ts';
import { ends, isolate, type Run, WITHIN_MS } from '../run.ts';

const spec = { nodes: TWO_PHASE, invariants: twoPhaseRules, network: { delayMs: 5 } };
const OLD_DECISIONS = 24;

async function missesTwoVotes(cluster: Run): Promise<void> {
  isolate(cluster, 'p2');
  const first = begin(cluster);
  await cluster.runFor(100);
  const second = begin(cluster, 't2');
  const repeats = [400, 800, 1200].map((atMs) =>
    cluster.request('c1', { kind: 'commit', transaction: 't1' }, { atMs }),
  );
  await cluster.runFor(3 * PATIENCE_MS);
  const instead = repeats.find(({ answered }) => answered);
  cluster.expect(
    first.answered || instead === undefined,
    `c1 answered ${instead?.id}, which repeats the request to commit t1, but not the first request ${first.id}`,
    instead,
    'A request may be repeated while the votes are open. Keep the ids of all open requests of a transaction, and answer each.',
  );
  for (const [asked, transaction] of [
    [first, 't1'],
    [second, 't2'],
  ] as const)
    cluster.expect(
      asked.answered,
      `c1 has not answered ${asked.id} (commit ${transaction}) after three times PATIENCE_MS without a vote of p2. t1 and t2 were both open, and the request for t1 came again every 400 ms`,
      repeats.at(-1),
      'Each transaction has its own deadline. Neither another transaction nor a repeated request moves it.',
    );
}

async function missesTwoDecisions(cluster: Run): Promise<void> {
  const asked = [begin(cluster), begin(cluster, 't2')];
  await cluster.runUntil(
    () => cluster.outputs('prepared').filter(({ node }) => node === 'p1').length >= asked.length,
    { withinMs: WITHIN_MS, what: "p1 outputs 'prepared' for t1 and t2" },
  );
  for (const from of ['c1', 'p2', 'p3']) cluster.cutOneWay(from, 'p1');
  await cluster.runFor(100);
  cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'p1', forMs: 10 });
  await cluster.runFor(100);
  cluster.heal();
  await settle(cluster);
}

export const openCommits: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'A11',
    title: 'each open transaction has its own patience, and ends after a restart',
    reading,
    guide:
      'Give each transaction its own timers. In onStart, a participant goes on with every transaction that is in doubt.',
    run: async (subject) => {
      await missesTwoVotes(subject.cluster(spec));
      await missesTwoDecisions(subject.cluster(spec));
    },
  }),
  labTest<Transactions>({
    id: 'A12',
    title: 'an empty change commits, and the coordinator still knows that much later',
    reading,
    guide: 'The journal has one record for each transaction.',
    run: async (subject) => {
      const advice = `The coordinator lost its decision on t1 during ${OLD_DECISIONS} later transactions and a restart. Keep one record for each transaction in the journal, and delete none.`;
      const cluster = subject.cluster({ ...spec, invariants: [validity, agreement(advice)] });
      await commitsAnEmptyChange(cluster);
      for (let number = 2; number <= OLD_DECISIONS + 1; number++)
        await ends(
          cluster,
          begin(cluster, `t${number}`),
          'committed',
          'all participants had their work',
        );
      await settle(cluster);
      cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'c1', forMs: 10 });
      await cluster.runFor(20);
      isolate(cluster, 'p2');
      cluster.request('c1', { kind: 'commit', transaction: 't1' });
      await settle(cluster);
    },
  }),
];
