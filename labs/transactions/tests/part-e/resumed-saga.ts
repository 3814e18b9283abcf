// Part E. The coordinator restarts, or runs other sagas, while a service is silent.

import { labTest } from '@netsplit/harness';
import type { Saga, Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { SAGA } from '../../scenarios/clusters.ts';
import { answered, ends, type Run, WITHIN_MS } from '../run.ts';
import { noneIsHalfDone, sagaOrder } from './saga-rules.ts';
import { BACKWARD_RECOVERY } from './sagas.ts';

const spec = { nodes: SAGA, invariants: [sagaOrder] };
const SILENCE_MS = 3 * PATIENCE_MS;

function saga(...services: readonly string[]): Saga {
  return { kind: 'saga', steps: services.map((service) => ({ service, isPossible: true })) };
}

function restart(cluster: Run): void {
  cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'c1', forMs: 10 });
}

async function allEnd(cluster: Run, sentence: string, advice: string): Promise<void> {
  await cluster.runUntil(() => noneIsHalfDone(cluster), {
    withinMs: WITHIN_MS,
    what: 'every saga ends with all of its steps in effect, or none',
    cause: () => ({
      sentence,
      at: cluster.acts.findLast(({ kind }) => kind === 'started'),
      advice,
    }),
  });
}

async function stillGivesUp(cluster: Run, silent = 's2'): Promise<void> {
  const stepOf = (service: string) =>
    cluster.outputs('performed').find(({ node }) => node === service);
  cluster.cutOneWay(silent, 'c1');
  cluster.request('c1', saga('s1', 's2', 's3'));
  await cluster.runUntil(() => stepOf(silent) !== undefined, {
    withinMs: WITHIN_MS,
    what: `${silent} performs its step`,
  });
  restart(cluster);
  await cluster.runFor(4 * PATIENCE_MS);
  cluster.heal();
  await cluster.runUntil(() => noneIsHalfDone(cluster), {
    withinMs: WITHIN_MS,
    what: 'the saga ends with all of its steps in effect, or none',
  });
  cluster.expect(
    stepOf('s3') === undefined,
    `c1 went on to the step of s3, although ${silent} had been silent for four times PATIENCE_MS since the restart of c1`,
    stepOf('s3'),
    'A crash erases timers. In onStart, set the timeout of the open step again, or turn back at once.',
  );
}

async function resumesEach(cluster: Run): Promise<void> {
  await answered(cluster, cluster.request('c1', saga('s1')));
  cluster.cutOneWay('c1', 's2');
  for (const first of ['s1', 's3']) cluster.request('c1', saga(first, 's2'));
  await cluster.runFor(100);
  restart(cluster);
  cluster.heal();
  await allEnd(
    cluster,
    'c1 restarted when r1 had ended, and r2 and r3 were open',
    'The journal needs a record for each open saga. In onStart, go through all records, and go on with every saga that has not ended.',
  );
}

/** The reply to the last step arrives after the timeout, and just after a restart. */
async function staysTurnedBack(cluster: Run): Promise<void> {
  cluster.inject({
    kind: 'link',
    atMs: 0,
    from: 's2',
    to: 'c1',
    delayMs: SILENCE_MS,
    forMs: SILENCE_MS,
  });
  cluster.request('c1', saga('s1', 's2'));
  await cluster.runFor(SILENCE_MS - 30);
  restart(cluster);
  // No reply to a new command overtakes the old one.
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: [['c1', 's2']], forMs: 200 });
  await cluster.runFor(SILENCE_MS);
  await allEnd(
    cluster,
    `The replies of s2 took ${SILENCE_MS} ms, and c1 restarted just before the first one came`,
    'Sync the turn to the journal before you send a compensation, also after a timeout. In onStart, go on in that direction, and ignore a late reply to the step.',
  );
}

/** The coordinator restarts while it compensates, and its first messages after that are lost. */
async function repeatsAfterARestart(cluster: Run): Promise<void> {
  cluster.cutOneWay('c1', 's2');
  cluster.request('c1', saga('s1', 's2'));
  await cluster.runFor(SILENCE_MS);
  restart(cluster);
  await cluster.runFor(PATIENCE_MS);
  cluster.heal();
  await allEnd(
    cluster,
    'c1 restarted when its patience with s2 was over, and its next messages to s2 were lost',
    'A crash erases timers. In onStart, set the timer that repeats the open message, also for a saga that has turned back.',
  );
}

async function timesTheLastStep(cluster: Run): Promise<void> {
  const forMs = 2.5 * PATIENCE_MS;
  const asked = cluster.request('c1', saga('s1', 's2', 's3'));
  cluster.cutOneWay('s3', 'c1');
  await cluster.runUntil(() => cluster.outputs('performed').length === 3, {
    withinMs: WITHIN_MS,
    what: 's3 performs its step',
  });
  await cluster.runFor(forMs);
  cluster.heal();
  await ends(
    cluster,
    asked,
    'aborted',
    `s3 was silent for ${forMs} ms`,
    'Wait at most twice PATIENCE_MS for each step, also for a later one.',
  );
}

/** While s1 is silent, some other saga always waits for the slow s2. */
async function timesEachSaga(cluster: Run): Promise<void> {
  const advice =
    'Each saga has its own deadline. Another saga neither moves nor cancels it, and a timeout turns back only its own saga.';
  const delayMs = 200;
  cluster.inject({ kind: 'cut', atMs: 0, links: [['s1', 'c1']], forMs: SILENCE_MS });
  cluster.inject({ kind: 'link', atMs: 0, from: 's2', to: 'c1', delayMs });
  const silent = cluster.request('c1', saga('s1'));
  const others = Array.from({ length: 10 }, (_, at) =>
    cluster.request('c1', saga('s2'), { atMs: 150 * (at + 1) }),
  );
  for (const asked of others)
    await ends(
      cluster,
      asked,
      'committed',
      `the replies of s2 take only ${delayMs} ms. Only ${silent.id} has a silent step`,
      advice,
    );
  await ends(
    cluster,
    silent,
    'aborted',
    `s1 was silent for ${SILENCE_MS} ms. Other sagas began and ended meanwhile`,
    advice,
  );
}

export const resumedSaga = labTest<Transactions>({
  id: 'E8',
  title: 'each saga keeps its own patience and its direction, also after a restart',
  reading: BACKWARD_RECOVERY,
  guide: 'First make E3 and E4 pass.',
  run: async (subject) => {
    for (const play of [
      stillGivesUp,
      resumesEach,
      staysTurnedBack,
      timesEachSaga,
      repeatsAfterARestart,
      timesTheLastStep,
    ])
      await play(subject.cluster(spec));
    await stillGivesUp(subject.cluster(spec), 's1');
  },
});
