// Part A. A node is in doubt about one transaction or has restarted, and gets the next one.

import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import { SHORT_SILENCE_MS } from '../backoff.ts';
import { ATOMIC_COMMITMENT, begin, settle, twoPhaseRules, untilPrepared } from '../commit-rules.ts';
import { ends, isolate, type Run } from '../run.ts';

/** Code that sends on a timer has voted by then, and the coordinator still waits for p3. */
const VOTE_MS = PATIENCE_MS / 2;

/** p1 misses the request for its vote for a short time. A3 shows that the nodes bridge this in their first transaction. */
async function staysPatient(cluster: Run, transaction: string, situation: string): Promise<void> {
  const links: [string, string][] = [['c1', 'p1']];
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links, forMs: SHORT_SILENCE_MS });
  await ends(
    cluster,
    begin(cluster, transaction),
    'committed',
    `p1 missed the request for its vote for only ${SHORT_SILENCE_MS} ms. ${situation}`,
    'The coordinator repeats its request for a vote, and both nodes wait at least PATIENCE_MS. Neither a restart nor a doubt about another transaction changes that.',
  );
}

async function staysPatientInDoubt(subject: Subject<Transactions>): Promise<void> {
  const cluster = subject.cluster({ nodes: TWO_PHASE, invariants: twoPhaseRules });
  begin(cluster);
  await untilPrepared(cluster, 'p1');
  await staysPatient(cluster, 't2', 'p1 was in doubt about t1 when it got its work for t2');
}

async function commitsAfterARestart(subject: Subject<Transactions>): Promise<void> {
  for (const node of ['c1', 'p1']) {
    const cluster = subject.cluster({ nodes: TWO_PHASE, invariants: twoPhaseRules });
    begin(cluster);
    await settle(cluster);
    cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node, forMs: 1 });
    await cluster.runFor(10);
    await ends(
      cluster,
      begin(cluster, 't2'),
      'committed',
      `all participants had their work. ${node} had restarted before t2 began`,
      'A restarted node takes new transactions as before. If the journal has no decision for a commit request, the coordinator asks for the votes.',
    );
    await settle(cluster);
    await staysPatient(cluster, 't3', `${node} had restarted before t2 began`);
  }
}

export const nextVote = labTest<Transactions>({
  id: 'A23',
  title: 'neither a doubt nor a restart keeps a node from the next transaction',
  reading: ATOMIC_COMMITMENT,
  guide: 'First make A6 and A11 pass.',
  run: async (subject) => {
    for (const restarts of [false, true]) {
      const cluster = subject.cluster({
        nodes: TWO_PHASE,
        invariants: twoPhaseRules,
        network: { delayMs: 5 },
      });
      isolate(cluster, 'p3');
      begin(cluster);
      await untilPrepared(cluster, 'p1');
      if (restarts) cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'p1', forMs: 1 });
      await cluster.runFor(10);
      const asked = begin(cluster, 't2');
      await cluster.runFor(VOTE_MS);
      const [yes, decided] = (['prepared', 'decided'] as const).map((kind) =>
        cluster.outputs(kind).find(({ node, data }) => node === 'p1' && data?.transaction === 't2'),
      );
      const question = cluster
        .delivered(({ node, atMs }) => node === 'p1' && atMs > asked.invokedAtMs)
        .at(-1);
      cluster.expect(
        yes !== undefined,
        `p1 has its work for t2, and has not output 'prepared' for it ${VOTE_MS} ms later. t1 still waits for the silent p3${restarts ? ', and p1 has restarted in doubt about t1. Your code has passed this scene without the restart' : ''}`,
        decided ?? question ?? asked,
        restarts
          ? 'A restarted participant takes new work and votes on it at once. It does not wait until the transactions of its journal have ended.'
          : 'Open transactions do not take turns. The coordinator asks for the votes on each at once, and a participant votes on each, also while it is in doubt about another one.',
      );
    }
    await commitsAfterARestart(subject);
    await staysPatientInDoubt(subject);
  },
});
