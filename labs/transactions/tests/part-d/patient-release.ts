// Part D. Readers clean up old locks, so a client may give up on a secondary lock. But it may not before its patience ends.

import { explainedTest, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS, RETRY_MS, storeOf } from '../../given.ts';
import { IN_D } from '../several-parts/designs.ts';
import { interruptWriter, lastingCrash, shortCut } from '../several-parts/punctuated-keys.ts';
import { splitText } from '../several-parts/punctuation.ts';
import { scene, untilLocked, untilNextWrite } from './row-changes.ts';

/** A client may count its patience from the request, or in ticks. */
const WAIT_MS = PATIENCE_MS - RETRY_MS / 2;

async function triesLongEnough(subject: Subject<Transactions>, key: string): Promise<void> {
  const cluster = scene(subject, 'First make D2 pass.');
  const store = storeOf(key);
  const lastChange = () => cluster.acts.findLast((act) => act.kind === 'wrote' && act.key === key);
  const writer = await untilLocked(cluster, 'c1', ['x', 'y']);
  const locked = lastChange();
  await untilNextWrite(cluster, writer);
  const cutAtMs = cluster.nowMs;
  cluster.cutOneWay('c1', store);
  await cluster.runFor(3 * PATIENCE_MS);
  // Then this key is the primary.
  if (lastChange() !== locked) return;
  const tries = cluster.sent(({ to, atMs }) => to === store && atMs >= cutAtMs);
  const times = [...new Set(tries.map(({ atMs }) => Math.round(atMs)))];
  const intervals = times.map((ms, at) => ms - (times[at - 1] ?? ms));
  // An interval may double, so the patience may end long after the last try.
  const nextDueMs = (times.at(-1) ?? 0) + 2 * Math.max(0, ...intervals);
  const calls =
    times.length === 0
      ? 'did not call it any more'
      : `called it for the last time at ${times.at(-1)} ms`;
  cluster.expect(
    nextDueMs >= WAIT_MS,
    `c1 left its lock on ${key} behind before its patience had ended. ${store} was silent from ${Math.round(cutAtMs)} ms on, and c1 ${calls}`,
    tries.at(-1) ?? writer,
    `After the commit, replace each other lock by a write. Repeat these calls until they succeed, or at least for PATIENCE_MS (${PATIENCE_MS} ms): until then, readers have to wait for the lock.`,
  );
}

const test = labTest<Transactions>({
  id: 'D29',
  title:
    'a client does not give up on a secondary lock before its patience ends, and keys may have punctuation',
  reading: { work: 'peng-dabek-2010', section: '2.2 Transactions' },
  guide: 'First make D4, D13 and D26 pass.',
  run: async (subject) => {
    for (const key of ['x', 'y']) await triesLongEnough(subject, key);
    for (const interrupt of [shortCut, lastingCrash])
      await interruptWriter(subject, IN_D, interrupt);
  },
});

export const patientRelease: LabTest = explainedTest<Transactions>(test, splitText);
