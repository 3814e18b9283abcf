// Part B: a forwarded command may reach a new backup before the state does.

import type { LabTest, Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { answerTo, done, expectValue, get, put } from '../clients.ts';
import { join, pairOfB } from '../pair.ts';
import { example } from '../test-kinds.ts';

const LINK = { from: 's1', to: 's2' };

/** Longer than a primary waits before it tries again, even if it backs off. */
const LATE_MS = 800;

const WAIT_FOR_THE_STATE =
  'A backup confirms no command before it has the state of the present view: the copy would undo that command. It may drop the command, or keep it and perform it after the copy.';

/** The first messages of s1 to its new backup are slow. Of those after a write, only the `nth` arrives, and it is fast. */
async function overtakeTheCopy(subject: Subject<PrimaryBackup>, nth: number): Promise<void> {
  const cluster = await pairOfB.begin(subject, 1);
  await done(cluster, 'c1', put('x', 'a'));
  cluster.heal();
  cluster.inject({ ...LINK, kind: 'link', atMs: cluster.nowMs, delayMs: LATE_MS });
  await pairOfB.reach(cluster, 's1', 's2', 's2 pings as well now');
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.heal();
  cluster.inject({ ...LINK, kind: 'link', atMs: cluster.nowMs, lossProbability: 1 });
  cluster.inject({ ...LINK, kind: 'rule', atMs: cluster.nowMs, nth, verdict: 'deliver' });
  const write = cluster.request('c1', put('x', 'b'));
  await cluster.runFor(LATE_MS);
  const [answer] = cluster.responses().slice(1);
  const [copy] = cluster.outputs('copied');
  const isEarly = answer !== undefined && copy !== undefined && answer.event < copy.event;
  cluster.heal();
  await answerTo(cluster, write, ' once the network has healed');
  await join(pairOfB, cluster, 's1', 's2');
  await done(cluster, 'c1', get('y'), ': s2 had time to copy the state');
  cluster.crash('s1');
  await expectValue(
    cluster,
    'c1',
    'x',
    'b',
    isEarly
      ? `c1 was told so at #${answer.event}. Only at #${copy.event} did s2 take the state, and later it took over`
      : 'c1 wrote it while the first copy of the state was on its way to s2, and later s2 took over',
    () => (isEarly ? WAIT_FOR_THE_STATE : undefined),
  );
}

export const overtakenCopy: LabTest = example({
  id: 'B67',
  title: 'a write that overtakes the copy of the state is not lost',
  reading: pairOfB.reading,
  guide:
    'Each write that the primary answers is in the copy that the backup has taken, or the backup has performed it after that copy. It is simplest to forward nothing until the backup has confirmed the state.',
  run: async (subject) => {
    // A primary may send the state again before it forwards the write.
    for (const nth of [1, 2]) await overtakeTheCopy(subject, nth);
  },
});
