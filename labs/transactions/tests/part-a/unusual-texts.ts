// Part A. Scenes of A18, in which a name or a change has to get through a timeout and a restart unchanged.

import type { Explainer, Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import { begin, settle, twoPhaseRules, untilPrepared } from '../commit-rules.ts';
import { answered } from '../run.ts';
import { PUNCTUATED_NAME } from '../several-parts/punctuation.ts';

const spec = { nodes: TWO_PHASE, invariants: twoPhaseRules, network: { delayMs: 5 } };
/** A variant of the lab allows only 20 characters. */
const PUNCTUATED_CHANGE = 'pay: 5/6|7,8;9#@=.-_';

/** c1 gets no vote of p3, and p3 is never asked. Both have to give up. */
async function timeOut(subject: Subject<Transactions>, transaction: string): Promise<void> {
  const cluster = subject.cluster(spec);
  cluster.partition(['p3'], ['c1', 'p1', 'p2']);
  begin(cluster, transaction);
  await settle(cluster);
}

/** p1 restarts in doubt, and again after its decision. c1 restarts after its answer. */
async function restart(
  subject: Subject<Transactions>,
  transaction: string,
  change: string,
): Promise<void> {
  const cluster = subject.cluster(spec);
  const restartNow = (node: string) =>
    cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node, forMs: 1 });
  cluster.request('p1', { kind: 'work', transaction, change });
  const asked = begin(cluster, transaction, 'p1');
  await untilPrepared(cluster, 'p1');
  for (const node of ['c1', 'p2', 'p3']) cluster.cutOneWay(node, 'p1');
  await answered(cluster, asked);
  restartNow('p1');
  restartNow('c1');
  await cluster.runFor(20);
  cluster.heal();
  cluster.request('c1', { kind: 'commit', transaction });
  await settle(cluster);
  restartNow('p1');
  await settle(cluster);
}

/** The first transaction commits, and the second one has to abort. p1 restarts between them. */
async function oneAfterAnother(
  subject: Subject<Transactions>,
  first: string,
  second: string,
): Promise<void> {
  const cluster = subject.cluster(spec);
  begin(cluster, first);
  await settle(cluster);
  cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'p1', forMs: 1 });
  await cluster.runFor(20);
  begin(cluster, second, 'p2');
  await settle(cluster);
}

export async function keepsUnusualTexts(subject: Subject<Transactions>): Promise<void> {
  for (const transaction of ['t1', PUNCTUATED_NAME]) {
    await timeOut(subject, transaction);
    await restart(subject, transaction, 'pay 5');
  }
  await restart(subject, 't1', '');
  await restart(subject, 't1', PUNCTUATED_CHANGE);
  await oneAfterAnother(subject, 't2', 't1');
  await oneAfterAnother(subject, 't10', 't1');
  await oneAfterAnother(subject, 't1', 't10');
}

export const lostEmptyChange: Explainer<Transactions> = ({ operations }) =>
  operations.some(({ request }) => request.kind === 'work' && request.change === '')
    ? {
        sentence: 'Your code has passed the same scene with a change that is not empty',
        advice:
          "An empty change is work too, also when it goes to the journal or comes back from it. `if (change)` and `change || null` take '' for none.",
      }
    : undefined;

export const splitChange: Explainer<Transactions> = ({ operations }) =>
  operations.some(({ request }) => request.kind === 'work' && request.change === PUNCTUATED_CHANGE)
    ? {
        sentence: "Your code has passed the same scene with the change 'pay 5'",
        advice:
          'A change may contain spaces and punctuation. If you join it into a text, split() cuts it apart. Write an object to the disk, with the change in a field of its own.',
      }
    : undefined;

export const nameTakenForAnother: Explainer<Transactions> = ({ operations }) =>
  operations.some(({ request }) => request.kind === 'commit' && request.transaction === 't10')
    ? {
        sentence: 'Your code has passed such a scene with t2 in the place of t10',
        advice:
          "Compare the whole names of transactions, also in the keys of the journal: 't10' begins with 't1'.",
      }
    : undefined;
