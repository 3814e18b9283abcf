// Part B. A participant in doubt reaches its helper late, or while that one has work and no vote.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import { unhelpedVoter } from '../causes/unhelped-voter.ts';
import {
  ATOMIC_COMMITMENT as reading,
  begin,
  settle,
  twoPhaseRules,
  untilPrepared,
  work,
} from '../commit-rules.ts';
import { answered, type Run, WITHIN_MS } from '../run.ts';
import { asksAfterARestart } from './restarted-voters.ts';
import { doubtsAgain, doubtsMeanwhile, doubtsTwice } from './two-doubts.ts';

const spec = { nodes: TWO_PHASE, invariants: twoPhaseRules, network: { delayMs: 5 } };

async function hearsNothingForLong(cluster: Run): Promise<void> {
  const asked = begin(cluster);
  await untilPrepared(cluster, 'p1', 'p2', 'p3');
  for (const from of ['c1', 'p1', 'p3']) cluster.cutOneWay(from, 'p2');
  await answered(cluster, asked);
  await cluster.runFor(WITHIN_MS);
  cluster.crash('c1');
  // No reply of c1 is under way any more.
  await cluster.runFor(20);
  cluster.heal();
  await cluster.runUntil(() => cluster.outputs('decided').some(({ node }) => node === 'p2'), {
    withinMs: WITHIN_MS,
    what: "p2 learns the outcome and outputs 'decided'",
    cause: () => unhelpedVoter(cluster),
  });
  await settle(cluster);
}

async function hasOneHelper(cluster: Run, helper: string, gone: string): Promise<void> {
  const decisionOf = (node: string) => cluster.outputs('decided').find((act) => act.node === node);
  begin(cluster);
  await untilPrepared(cluster, 'p1', 'p2', 'p3');
  for (const from of ['c1', helper, gone]) cluster.cutOneWay(from, 'p2');
  await cluster.runUntil(() => decisionOf(helper) !== undefined, {
    withinMs: WITHIN_MS,
    what: `${helper} learns the outcome and outputs 'decided'`,
  });
  for (const node of ['c1', gone]) cluster.crash(node);
  await cluster.runFor(20);
  cluster.heal();
  await cluster.runUntil(() => decisionOf('p2') !== undefined, {
    withinMs: WITHIN_MS,
    what: "p2 learns the outcome and outputs 'decided'",
    cause: () => ({
      sentence: `c1 and ${gone} have crashed, but ${helper} runs and knows the outcome`,
      at: decisionOf(helper),
      advice:
        'A participant in doubt asks all other participants, because any of them may be down. One reply with the outcome is enough.',
    }),
  });
}

/** The request for the vote of p3 arrives shortly before its patience ends. */
async function asksBeforeTheVote(cluster: Run, workAtMs: number): Promise<void> {
  const delayMs = workAtMs + PATIENCE_MS - 50;
  cluster.inject({ kind: 'link', atMs: 0, from: 'c1', to: 'p3', delayMs, forMs: 100 });
  begin(cluster, 't1', 'p3');
  work(cluster, 'p3', 't1', workAtMs);
  await untilPrepared(cluster, 'p1', 'p2');
  cluster.crash('c1');
  await cluster.runFor(delayMs + 100);
  const yes = cluster.outputs('prepared').find(({ node }) => node === 'p3');
  const abort = cluster.outputs('decided').find(({ node }) => node !== 'p3');
  cluster.expect(
    yes === undefined || abort === undefined,
    `p3 voted yes on t1, and ${abort?.node} aborted it in #${abort?.event} without the coordinator`,
    yes,
    'A participant that has work and is asked before its vote records an abort. Only then does it tell the asker.',
  );
  cluster.restart('c1');
  await settle(cluster);
}

export const lateHelp = labTest<Transactions>({
  id: 'B10',
  title: 'a participant in doubt keeps asking all others, and one that has not voted aborts',
  reading,
  guide:
    "A participant in doubt asks all others until it knows the outcome. One that aborts for an asker outputs 'decided' too.",
  run: async (subject) => {
    await hearsNothingForLong(subject.cluster(spec));
    await hasOneHelper(subject.cluster(spec), 'p1', 'p3');
    await hasOneHelper(subject.cluster(spec), 'p3', 'p1');
    await doubtsTwice(subject.cluster(spec), 'p1', 'p3');
    await doubtsTwice(subject.cluster(spec), 'p3', 'p1');
    await doubtsAgain(subject.cluster(spec));
    // With one of these, a question that comes every PATIENCE_MS falls into the silence.
    for (const doubtMs of [3 * PATIENCE_MS, 3.5 * PATIENCE_MS])
      await doubtsMeanwhile(subject.cluster(spec), doubtMs);
    // The first question comes after PATIENCE_MS, or up to twice as late.
    for (const workAtMs of [400, 800]) await asksBeforeTheVote(subject.cluster(spec), workAtMs);
    for (const without of [undefined, 'p3']) await asksAfterARestart(subject, without);
  },
});
