// Part C: a replica numbers received deltas or removes, and restarts before their acknowledgements arrive.

import { explainedTest, labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { lateReply } from '../causes/late-reply.ts';
import { INTERVALS } from '../readings.ts';
import { ask, cut, expectSettled, reboot, replicas, type Replicas } from '../replicas.ts';
import { add, remove } from '../specifications.ts';

const LATE_MS = 1500;

/** The late acknowledgements of d2 arrive while d1 cannot send it anything. */
async function restartAndAddJam(cluster: Replicas): Promise<void> {
  cluster.cutOneWay('d1', 'd2');
  await reboot(cluster, 'd1');
  await ask(cluster, 'd1', add('jam'));
  await cluster.runFor(LATE_MS);
  cluster.heal();
}

async function restartBeforeAcknowledgements(cluster: Replicas): Promise<void> {
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'd2', to: 'd1', delayMs: LATE_MS });
  for (const element of ['tea', 'salt']) {
    await ask(cluster, 'd3', add(element));
    await cluster.runFor(LATE_MS / 3);
  }
  await restartAndAddJam(cluster);
  cut(cluster, ['d2', 'd3']);
}

/** A design may number its starts. Here d1 has two restarts, and no update of its own between them. */
async function expectRelayToGoOn(cluster: Replicas): Promise<void> {
  cut(cluster, ['d2', 'd3']);
  await cluster.runFor(1);
  await reboot(cluster, 'd1');
  await restartBeforeAcknowledgements(cluster);
  await expectSettled(
    cluster,
    ['tea', 'salt', 'jam'],
    'd1 restarted, and d3 added tea and salt. Then d1 restarted again and added jam, while the link from d2 to d1 was slow',
  );
}

/** A remove has a number and no dot, so the context does not tell how many numbers d1 has used. */
async function expectRemovesToCount(cluster: Replicas): Promise<void> {
  cluster.inject({ kind: 'link', atMs: 0, from: 'd2', to: 'd1', delayMs: LATE_MS });
  for (const update of [add('milk'), add('tea'), remove('tea')]) await ask(cluster, 'd1', update);
  await cluster.runFor(LATE_MS / 3);
  await restartAndAddJam(cluster);
  await expectSettled(
    cluster,
    ['milk', 'jam'],
    'd1 added milk and tea, and removed tea. Then it restarted and added jam, while the link from d2 to d1 was slow',
  );
}

/** A design may number a delta that changes nothing. */
async function expectEmptyRemovesToCount(cluster: Replicas): Promise<void> {
  cluster.inject({ kind: 'link', atMs: 0, from: 'd2', to: 'd1', delayMs: LATE_MS });
  for (const update of [add('milk'), remove('tea')]) await ask(cluster, 'd1', update);
  await cluster.runFor(LATE_MS / 3);
  await restartAndAddJam(cluster);
  await expectSettled(
    cluster,
    ['milk', 'jam'],
    'd1 added milk, and removed tea, which it did not have. Then it restarted and added jam, while the link from d2 to d1 was slow',
  );
}

const numbers = labTest<Crdts>({
  id: 'C24',
  title: 'the number of a received delta or of a remove is not used again after a restart',
  reading: INTERVALS,
  guide:
    'First make C5 pass. Save your number with the state after every delta, also after a received one, or one that changes nothing. Otherwise a new delta gets an old number, and a late acknowledgement covers it.',
  run: async (subject) => {
    const cluster = replicas(subject, { delta: 3 }, []);
    cut(cluster, ['d2', 'd3']);
    await ask(cluster, 'd1', add('milk'));
    await restartBeforeAcknowledgements(cluster);
    await expectSettled(
      cluster,
      ['milk', 'tea', 'salt', 'jam'],
      'd1 added milk, and d3 added tea and salt. Then d1 restarted and added jam, while the link from d2 to d1 was slow',
    );
    await expectRelayToGoOn(replicas(subject, { delta: 3 }, []));
    await expectRemovesToCount(replicas(subject, { delta: 2 }, []));
    await expectEmptyRemovesToCount(replicas(subject, { delta: 2 }, []));
  },
});

export const relayedNumbers = explainedTest(numbers, lateReply);
