// Part A. A commit request is repeated just before a crash of the coordinator, or while votes from before the crash arrive.

import { explainedTest, labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import {
  agreement,
  ATOMIC_COMMITMENT as reading,
  begin,
  settle,
  untilPrepared,
  validity,
} from '../commit-rules.ts';
import { abortsAndRestarts } from './unsynced-abort.ts';

const guide =
  'A repeated commit request must not open the voting again, or old votes commit it. Check two places. onRequest answers with the stored decision, if there is one. And a restarted coordinator without a record syncs an abort before it tells one.';
const VOTERS = ['p1', 'p2', 'p3'];
const LATE_MS = 4 * PATIENCE_MS;

/** For a coordinator that syncs several decisions together: the request comes again right after the votes. */
async function repeatedBeforeTheSync(subject: Subject<Transactions>): Promise<void> {
  const advice =
    'First make A5 pass. A decision in a field, or from this.disk.read, may not be synced yet. Answer a repeated request only after the sync.';
  const cluster = subject.cluster({
    nodes: TWO_PHASE,
    invariants: [validity, agreement(advice)],
    network: { delayMs: 5 },
  });
  begin(cluster);
  await untilPrepared(cluster, ...VOTERS);
  await cluster.runFor(5.1);
  cluster.request('c1', { kind: 'commit', transaction: 't1' });
  await cluster.runFor(0.1);
  cluster.crash('c1');
  cluster.restart('c1');
  await settle(cluster);
}

/** The same coordinator gets a copy of the last vote. After its crash, it cannot collect the votes again. */
async function copyBeforeTheSync(subject: Subject<Transactions>): Promise<void> {
  const advice =
    'First make A5 pass. Each vote came twice, and c1 crashed right after them. If you sync on a timer, the reply to a repeated vote or to a question must wait for that sync too.';
  const cluster = subject.cluster({
    nodes: TWO_PHASE,
    invariants: [validity, agreement(advice)],
    network: { delayMs: 5, duplicateProbability: 1 },
  });
  begin(cluster);
  await untilPrepared(cluster, ...VOTERS);
  await cluster.runFor(5.1);
  cluster.crash('c1');
  for (const voter of VOTERS) cluster.cutOneWay(voter, 'c1');
  cluster.restart('c1');
  await cluster.runFor(10);
  cluster.request('c1', { kind: 'commit', transaction: 't1' });
  await cluster.runFor(3 * PATIENCE_MS);
  cluster.heal();
  await settle(cluster);
}

const test = labTest<Transactions>({
  id: 'A10',
  title: 'a restarted coordinator keeps to its decision, also when old votes arrive',
  reading,
  guide,
  run: async (subject) => {
    for (const crashesAgain of [false, true]) {
      const cluster = subject.cluster({
        nodes: TWO_PHASE,
        invariants: [validity, agreement(guide)],
        network: { delayMs: 5 },
      });
      for (const from of VOTERS)
        cluster.inject({ kind: 'link', atMs: 0, from, to: 'c1', delayMs: LATE_MS, forMs: 150 });
      begin(cluster);
      await untilPrepared(cluster, ...VOTERS);
      cluster.crash('c1');
      const crashedAtMs = cluster.nowMs;
      await cluster.runFor(10);
      cluster.restart('c1');
      const hasTold = () =>
        cluster.sent(({ node, atMs }) => node === 'c1' && atMs > crashedAtMs).length > 0;
      while (!hasTold() && cluster.nowMs < LATE_MS - 100) await cluster.runFor(5);
      if (crashesAgain) cluster.crash('c1');
      await cluster.runFor(Math.max(10, LATE_MS - cluster.nowMs));
      if (crashesAgain) cluster.restart('c1');
      await cluster.runFor(1);
      // No new vote may overtake the old ones.
      const links = VOTERS.map((to): [string, string] => ['c1', to]);
      cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links, forMs: 200 });
      cluster.request('c1', { kind: 'commit', transaction: 't1' });
      await settle(cluster);
    }
    await repeatedBeforeTheSync(subject);
    await copyBeforeTheSync(subject);
    await abortsAndRestarts(subject);
  },
});

export const lateVotes = explainedTest<Transactions>(test, ({ acts }, violation) => {
  const [, repeated] = acts.filter((act) => act.kind === 'requested' && act.node === 'c1');
  if (repeated === undefined || violation.kind !== 'invariant') return undefined;
  return {
    sentence: `c1 got the request to commit t1 again in #${repeated.event}`,
    advice: violation.advice ?? guide,
  };
});
