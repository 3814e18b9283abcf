// Parts A and B: a state looks old to its receiver, and is news.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { CONVERGENCE, SETS } from '../readings.ts';
import { ask, expectSettled, reboot, replicas } from '../replicas.ts';
import { updatesAreLocal } from '../rules.ts';
import { setRules } from '../set-replicas.ts';
import { add, count, remove } from '../specifications.ts';

export const stateAfterRestart = labTest<Crdts>({
  id: 'A15',
  title: 'a replica merges the states of a peer that has restarted',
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
  },
});

export const stateWithSameValue = labTest<Crdts>({
  id: 'B13',
  title: 'a state that changes only dots is merged',
  reading: SETS,
  guide:
    'Keep the result of every merge, even if the value stays the same. An element may get a second dot, which a later remove must cancel, too.',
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
  },
});
