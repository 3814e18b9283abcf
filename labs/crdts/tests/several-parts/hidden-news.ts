// Parts A and B: a state looks old to its receiver, and is news.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { expectCrossedRemovesToMeet } from '../part-b/equal-contexts.ts';
import { CONVERGENCE, SETS } from '../readings.ts';
import { ask, expectSettled, fail, reboot, replicas, type Replicas, shownBy } from '../replicas.ts';
import { updatesAreLocal } from '../rules.ts';
import { setRules } from '../set-replicas.ts';
import { add, count, remove, told } from '../specifications.ts';
import { expectEmptySetToTravel } from './empty-sets.ts';
import { expectLookalikesShown } from './lookalike-sets.ts';
import { expectSecondAddToSurvive } from './saved-dots.ts';

function expectCount(
  cluster: Replicas,
  node: string,
  value: number,
  why: string,
  advice: string,
): void {
  const at = shownBy(cluster, node);
  if (at?.data?.value !== value)
    fail(cluster, {
      sentence: `${node} shows ${told(at?.data?.value)} instead of ${value}: ${why}`,
      at,
      advice,
    });
}

/** No later update makes a replica send or save its state again. */
async function expectQuietRestartsToLoseNothing(cluster: Replicas): Promise<void> {
  cluster.partition(['c1'], ['c2']);
  await ask(cluster, 'c1', count(5));
  await reboot(cluster, 'c1');
  await reboot(cluster, 'c1');
  expectCount(
    cluster,
    'c1',
    5,
    'it answered the update 5, and restarted twice',
    'The state must stay on the disk after onStart has read it: the next crash may come before the next update.',
  );
  cluster.heal();
  await cluster.runFor(SETTLE_MS);
  expectCount(
    cluster,
    'c2',
    5,
    'c1 counted 5 during a partition, restarted, and can reach c2 again',
    'Send the state after a restart, too, even without a new update.',
  );
  await reboot(cluster, 'c2');
  await cluster.runFor(SETTLE_MS);
  expectCount(
    cluster,
    'c2',
    5,
    `it showed 5, restarted, and has been connected with c1 for ${SETTLE_MS} ms`,
    'A crash takes a merged state that was not saved. Send the state in every round, even to a peer that has had it, or save a merged state before the sender can learn of the merge.',
  );
}

export const stateAfterRestart = labTest<Crdts>({
  id: 'A15',
  title: 'replicas agree after a restart, with or without a new update',
  reading: CONVERGENCE,
  guide:
    'First make A9 pass. Merge every state that arrives: an old one does no harm. A number of a message that is not on the disk begins again after a restart, so it cannot tell old from new.',
  run: async (subject) => {
    const cluster = replicas(subject, { counter: 2 }, [updatesAreLocal]);
    for (let round = 0; round < 4; round++) {
      await ask(cluster, 'c1', count(10));
      await cluster.runFor(SETTLE_MS / 2);
    }
    await reboot(cluster, 'c1');
    await ask(cluster, 'c1', count(1));
    await expectSettled(cluster, 41, 'c1 counted 10 four times, restarted, and counted 1');
    await expectQuietRestartsToLoseNothing(replicas(subject, { counter: 2 }, [updatesAreLocal]));
  },
});

export const stateWithSameValue = labTest<Crdts>({
  id: 'B13',
  title:
    'a state that changes only dots or the context is merged, such an add is saved, and a similar set is shown',
  reading: SETS,
  guide:
    'Keep the result of every merge, even if the value stays the same. An element may get a second dot, which a later remove must cancel, too. If you compare digests first, they must cover the dots: a remove leaves the context as it was.',
  run: async (subject) => {
    const cluster = replicas(subject, { set: 2 }, setRules);
    cluster.partition(['s1'], ['s2']);
    for (const node of cluster.nodes) await ask(cluster, node, add('milk'));
    cluster.heal();
    await expectSettled(cluster, ['milk'], 'each replica added it');
    await ask(cluster, 's2', remove('milk'));
    await expectSettled(
      cluster,
      [],
      'each replica added milk, and s2 removed it when both adds had had time to reach it',
    );
    await expectSecondAddToSurvive(replicas(subject, { set: 2 }, setRules), 's1', 's2');
    await expectEmptySetToTravel(replicas(subject, { set: 3 }, setRules));
    await expectCrossedRemovesToMeet(subject);
    await expectLookalikesShown(replicas(subject, { set: 2 }, setRules));
  },
});
