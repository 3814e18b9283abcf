// Part B. Scenes of B20, in which further messages keep coming while p1 waits to ask the other participants.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR, PATIENCE_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import { begin, twoPhaseRules, untilPrepared } from '../commit-rules.ts';
import { isolate, type Run } from '../run.ts';

/** A participant may wait twice PATIENCE_MS, and then for its next retry. */
export const ASKS_WITHIN_MS = 3 * PATIENCE_MS;

const BETWEEN_MS = PATIENCE_MS / 2;

const spec = { nodes: TWO_PHASE, invariants: twoPhaseRules, network: { delayMs: 5 } };

function expectAQuestion(cluster: Run, situation: string, advice: string): void {
  const [yes, decision] = (['prepared', 'decided'] as const).map((kind) =>
    cluster.outputs(kind).find(({ node, data }) => node === 'p1' && data?.transaction === 't1'),
  );
  cluster.expect(
    decision !== undefined ||
      cluster.sent(({ node, to }) => node === 'p1' && to === 'p3').length > 0,
    `p1 has been in doubt about t1 for ${ASKS_WITHIN_MS} ms since its yes in #${yes?.event}, and has sent p3 nothing. ${situation}`,
    cluster.delivered(({ node }) => node === 'p1').at(-1),
    advice,
  );
}

/** p2 is in doubt before p1, so its questions come first. No node reaches p3. */
export async function asksWhileItIsAsked(subject: Subject<Transactions>): Promise<void> {
  const cluster = subject.cluster(spec);
  isolate(cluster, 'p3');
  cluster.inject({ kind: 'link', atMs: 0, from: COORDINATOR, to: 'p1', delayMs: BETWEEN_MS });
  begin(cluster);
  await untilPrepared(cluster, 'p1', 'p2');
  cluster.crash(COORDINATOR);
  await cluster.runFor(ASKS_WITHIN_MS);
  expectAQuestion(
    cluster,
    'c1 has crashed, and p2 is in doubt too',
    'Each participant in doubt asks all others itself, because it may be the only one that reaches a helper. The question of another participant must not set its timer again.',
  );
}

/** p1 misses the abort of t1, and c1 never hears it. So each further transaction leaves it in doubt for a while too. */
export async function asksWhileItVotes(subject: Subject<Transactions>): Promise<void> {
  const cluster = subject.cluster(spec);
  cluster.cutOneWay('p1', COORDINATOR);
  cluster.inject({ kind: 'link', atMs: 0, from: 'p3', to: COORDINATOR, delayMs: BETWEEN_MS / 4 });
  begin(cluster, 't1', 'p3');
  await untilPrepared(cluster, 'p1');
  const links: [string, string][] = [[COORDINATOR, 'p1']];
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links, forMs: BETWEEN_MS });
  await cluster.runFor(BETWEEN_MS);
  for (let number = 2; number * BETWEEN_MS <= ASKS_WITHIN_MS; number++) {
    begin(cluster, `t${number}`);
    await cluster.runFor(BETWEEN_MS);
  }
  expectAQuestion(
    cluster,
    `Its messages to c1 are lost, and a new transaction begins every ${BETWEEN_MS} ms`,
    'Count the time in doubt for each transaction from its own yes. The yes on another transaction must not set that timer again.',
  );
}
