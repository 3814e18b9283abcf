// Part B. Scenes of B10 and B14, in which a participant restarts after its yes, and the coordinator is gone.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import {
  agreement,
  begin,
  settle,
  TO_AGREE,
  untilPrepared,
  validity,
  work,
} from '../commit-rules.ts';
import { answered, type Run, WITHIN_MS } from '../run.ts';

/** After this time, no earlier message is under way. */
const DOWN_MS = 20;

function scene(subject: Subject<Transactions>, advice = TO_AGREE): Run {
  const invariants = [validity, agreement(advice)];
  return subject.cluster({ nodes: TWO_PHASE, invariants, network: { delayMs: 5 } });
}

function decisionOf(cluster: Run, node: string) {
  return cluster.outputs('decided').findLast((act) => act.node === node);
}

/** Returns the event of the crash. */
async function restart(cluster: Run, node: string): Promise<number> {
  cluster.crash(node);
  await cluster.runFor(DOWN_MS);
  const crash = cluster.acts.findLast((act) => act.kind === 'crashed' && act.node === node);
  cluster.restart(node);
  await cluster.runFor(1);
  return crash?.event ?? 0;
}

/** p2 votes yes and hears nothing more. p1 learns the outcome, and then c1 and p3 crash. */
async function untilOnlyP1Knows(cluster: Run, without?: string): Promise<void> {
  begin(cluster, 't1', without);
  await untilPrepared(cluster, 'p2');
  for (const from of ['c1', 'p1', 'p3']) cluster.cutOneWay(from, 'p2');
  await cluster.runUntil(() => decisionOf(cluster, 'p1') !== undefined, {
    withinMs: WITHIN_MS,
    what: "p1 learns the outcome and outputs 'decided'",
  });
  for (const node of ['c1', 'p3']) cluster.crash(node);
}

async function untilP2Knows(cluster: Run, sentence: string, advice: string): Promise<void> {
  const at = cluster.acts.findLast(({ kind }) => kind === 'started');
  cluster.heal();
  await cluster.runUntil(() => decisionOf(cluster, 'p2') !== undefined, {
    withinMs: WITHIN_MS,
    what: "p2 learns the outcome and outputs 'decided'",
    cause: () => ({ sentence, at, advice }),
  });
}

export async function asksAfterARestart(
  subject: Subject<Transactions>,
  without?: string,
): Promise<void> {
  const cluster = scene(subject);
  await untilOnlyP1Knows(cluster, without);
  await restart(cluster, 'p2');
  await untilP2Knows(
    cluster,
    'p2 restarted in doubt. c1 and p3 have crashed, but p1 runs and knows the outcome',
    'A participant that finds an open yes in its journal asks the other participants too. A crash erases timers and fields, so onStart has to begin these questions again. It accepts either outcome from them.',
  );
  // The journal must keep an outcome from another participant like one from the coordinator.
  await restart(cluster, 'p2');
  // If p2 has not synced that record, the abort of t2 does it.
  await cluster.runFor(3 * PATIENCE_MS);
  work(cluster, 'p2', 't2');
  await cluster.runFor(3 * PATIENCE_MS);
  await restart(cluster, 'p2');
}

export async function helpsAfterARestart(
  subject: Subject<Transactions>,
  without?: string,
): Promise<void> {
  const cluster = scene(subject);
  await untilOnlyP1Knows(cluster, without);
  const crash = await restart(cluster, 'p1');
  // A participant whose journal lacks the outcome is in doubt again, and cannot help.
  if ((decisionOf(cluster, 'p1')?.event ?? 0) <= crash) return;
  await untilP2Knows(
    cluster,
    "c1 and p3 have crashed. p1 has restarted and output 'decided' again, so it knows the outcome",
    'A participant also tells an asker an outcome from before its crash. Look for it in the journal, or let onStart restore the field that the reply uses.',
  );
}

export async function staysInDoubtAfterARestart(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(
    subject,
    'p1 restarted in doubt, and only the crashed c1 knew the outcome. A yes in the journal is still a vote, so p1 must not abort for an asker. Let onStart restore each field that tells whether the participant has voted.',
  );
  const asked = begin(cluster);
  await untilPrepared(cluster, 'p1', 'p2', 'p3');
  for (const to of ['p1', 'p2', 'p3']) cluster.cutOneWay('c1', to);
  await answered(cluster, asked);
  cluster.crash('c1');
  await restart(cluster, 'p1');
  await cluster.runFor(4 * PATIENCE_MS);
  cluster.heal();
  cluster.restart('c1');
  await settle(cluster);
}
