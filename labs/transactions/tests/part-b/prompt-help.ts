// Part B. Cooperative termination begins in time, and a participant with work helps when it is asked.

import { labTest, type Subject } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';
import { nodesOf } from '../../scenarios/clusters.ts';
import {
  ATOMIC_COMMITMENT as reading,
  begin,
  COMMIT_AT_MS,
  settle,
  twoPhaseRules,
  untilPrepared,
  work,
} from '../commit-rules.ts';
import { type Run, WITHIN_MS } from '../run.ts';
import { ASKS_WITHIN_MS, asksWhileItIsAsked, asksWhileItVotes } from './busy-asker.ts';

/** p1 votes yes, and c1 crashes. p2 has no work yet, and the request for its vote is still under way. */
async function untilP1Doubts(subject: Subject<Transactions>, voteMs = 2 * WITHIN_MS): Promise<Run> {
  const slow: Fault = { kind: 'link', atMs: 0, from: COORDINATOR, to: 'p2', delayMs: voteMs };
  const cluster = subject.cluster({
    nodes: nodesOf({ coordinator: 1, participant: 2 }),
    invariants: twoPhaseRules,
    network: { delayMs: 5 },
    faults: [slow],
    // The scene with work has to repeat the times of the scene without.
    seed: 1,
  });
  begin(cluster, 't1', 'p2');
  await untilPrepared(cluster, 'p1');
  cluster.crash(COORDINATOR);
  return cluster;
}

async function asksInTime(cluster: Run, since: string): Promise<void> {
  const fromMs = cluster.nowMs;
  await cluster.runFor(ASKS_WITHIN_MS);
  cluster.expect(
    cluster.sent(({ node, to, atMs }) => node === 'p1' && to === 'p2' && atMs >= fromMs).length > 0,
    `p1 has been in doubt for ${ASKS_WITHIN_MS} ms since its ${since}, and has sent p2 nothing`,
    cluster.outputs('prepared').at(-1),
    'After PATIENCE_MS in doubt, a participant asks the other participants too. It may wait at most twice that long, also after a restart.',
  );
  await settle(cluster);
}

async function asksInTimeAfterARestart(cluster: Run): Promise<void> {
  cluster.crash('p1');
  await cluster.runFor(20);
  cluster.restart('p1');
  await asksInTime(cluster, 'restart');
}

/**
 * `withoutWork` shows which message of p1 is a question: p2 has ended the doubt of p1 after it. Here p2 gets its work just before that message,
 * and the request for its vote after the time of that end.
 */
async function helpsWithWork(subject: Subject<Transactions>, withoutWork: Run): Promise<void> {
  const end = withoutWork.outputs('decided').find(({ node }) => node === 'p1');
  if (end === undefined) return;
  const question = withoutWork
    .delivered(({ from, node, event }) => from === 'p1' && node === 'p2' && event < end.event)
    .at(-1);
  if (question === undefined) return;
  const voteAtMs = end.atMs + 50;
  const cluster = await untilP1Doubts(subject, voteAtMs - COMMIT_AT_MS);
  work(cluster, 'p2', 't1', Math.max(cluster.nowMs, question.atMs - 20));
  await cluster.runFor(voteAtMs + 50 - cluster.nowMs);
  const yes = cluster.outputs('prepared').find(({ node }) => node === 'p2');
  const [asked] = cluster.delivered(
    ({ from, atMs }) => from === 'p1' && atMs === question.atMs && atMs < (yes?.atMs ?? 0),
  );
  cluster.expect(
    asked === undefined,
    `p2 had work and no vote when p1 asked it in #${asked?.event}, but it voted yes in #${yes?.event}. Now both wait for the crashed c1`,
    asked,
    'A participant that has work and is asked before its vote aborts, and tells that to the asker. It does not wait for its own timeout.',
  );
}

export const promptHelp = labTest<Transactions>({
  id: 'B20',
  title: 'a participant in doubt asks in time, and one with work and no vote aborts for it',
  reading,
  guide: 'First make B1 and B10 pass.',
  run: async (subject) => {
    const withoutWork = await untilP1Doubts(subject);
    await asksInTime(withoutWork, 'yes');
    await asksInTimeAfterARestart(await untilP1Doubts(subject));
    await helpsWithWork(subject, withoutWork);
    await asksWhileItIsAsked(subject);
    await asksWhileItVotes(subject);
  },
});
