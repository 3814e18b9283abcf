// Part E. The coordinator crashes while it turns back after a timeout. The late reply to the step comes right after its restart.

import { explained, type Explainer, labTest, type Subject } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { SAGA } from '../../scenarios/clusters.ts';
import { lastCrash } from '../causes/last-crash.ts';
import { crashPoints, type Run, spread, WITHIN_MS } from '../run.ts';
import { noneIsHalfDone, sagaOrder } from './saga-rules.ts';
import { BACKWARD_RECOVERY, saga } from './sagas.ts';

const SILENCE_MS = 3 * PATIENCE_MS;
const RESTART_AT_MS = SILENCE_MS - 20;

async function slowReplies(
  subject: Subject<Transactions>,
  slow: string,
  ...faults: readonly Fault[]
): Promise<Run> {
  const cluster = subject.cluster({
    nodes: SAGA,
    invariants: [sagaOrder],
    network: { delayMs: 2 },
    faults: [
      { kind: 'link', atMs: 0, from: slow, to: 'c1', delayMs: SILENCE_MS, forMs: SILENCE_MS },
      // No reply to a new command overtakes the old one.
      { kind: 'cut', atMs: RESTART_AT_MS, links: [['c1', slow]], forMs: 200 },
      ...faults,
    ],
  });
  cluster.request('c1', saga(undefined, ['s1', 's2']));
  await cluster.runUntil(() => cluster.outputs('performed').some(({ node }) => node === slow), {
    withinMs: WITHIN_MS,
    what: `${slow} performs its step`,
  });
  await cluster.runFor(2 * SILENCE_MS);
  await cluster.runUntil(() => noneIsHalfDone(cluster), {
    withinMs: WITHIN_MS,
    what: 'the saga ends with all of its steps in effect, or none',
    cause: () => ({
      sentence: `The replies of ${slow} took ${SILENCE_MS} ms${lastCrash(cluster, ['c1'])}`,
      at: cluster.acts.findLast(({ kind }) => kind === 'crashed'),
    }),
  });
  return cluster;
}

/** No reply to the compensation has arrived, so the report would leave it out. */
const earlierCompensation: Explainer<Transactions> = (cluster, { sentence }) => {
  const undone = cluster.outputs('compensated').at(0);
  if (undone === undefined || !/with 'committed'|after the saga had turned back/.test(sentence))
    return undefined;
  return {
    sentence: `${undone.node} had compensated its step in #${undone.event}${lastCrash(cluster, ['c1'])}`,
    advice:
      'A saga that has turned back ends as aborted. After a timeout too, sync the turn before you send a compensation, and ignore a late reply to the step. A restart keeps that direction at every step, also at the first.',
  };
};

const test = labTest<Transactions>({
  id: 'E12',
  title: 'a coordinator that crashes while it turns back does not go on after a compensation',
  reading: BACKWARD_RECOVERY,
  guide:
    'First make E4 and E8 pass. After a timeout too, sync the turn to the journal before you send a compensation.',
  run: async (subject) => {
    for (const slow of ['s2', 's1']) {
      const calm = await slowReplies(subject, slow);
      const syncsAtMs = calm.acts
        .filter(({ kind, node }) => kind === 'synced' && node === 'c1')
        .map(({ atMs }) => atMs)
        .filter((atMs) => atMs >= PATIENCE_MS && atMs < RESTART_AT_MS);
      const crashes = crashPoints(calm, ['c1']).filter(({ atMs }) => syncsAtMs.includes(atMs));
      for (const crash of spread(crashes, 20))
        await slowReplies(subject, slow, { ...crash, forMs: RESTART_AT_MS - crash.atMs });
    }
  },
});

export const interruptedTurn = explained([test], earlierCompensation);
