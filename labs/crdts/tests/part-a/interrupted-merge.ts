// Part A: a replica crashes while it merges a state. No later update makes its peer send again.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { MOST_EFFECTS } from '../handler-crashes.ts';
import { CONVERGENCE } from '../readings.ts';
import { expectSettled, reboot, replicas, type Replicas, shownBy } from '../replicas.ts';
import { count } from '../specifications.ts';

const UPDATE_AT_MS = 30;

export const interruptedMerge = labTest<Crdts>({
  id: 'A23',
  title: 'a replica that crashes inside a merge gets the update again',
  reading: CONVERGENCE,
  guide:
    'First make A15 pass. Send the state in every round, even to a peer that has had it. If a reply stops the sender, write and sync the merged state before you reply.',
  run: async (subject) => {
    const begin = (): Replicas => {
      const cluster = replicas(subject, { counter: 2 }, []);
      cluster.request('c1', count(5), { atMs: UPDATE_AT_MS });
      return cluster;
    };
    const calm = begin();
    await calm.runFor(UPDATE_AT_MS);
    await expectSettled(calm, 5, 'c1 counted 5');
    const merge = calm.need(shownBy(calm, 'c2'), 'c2 has made no output');
    const effects = calm.acts.filter(({ event }) => event === merge.event).length;
    for (let afterEffects = 1; afterEffects < Math.min(effects, MOST_EFFECTS); afterEffects++) {
      const cluster = begin();
      await cluster.runFor(Math.max(0, merge.atMs - 1));
      cluster.crash('c2', { afterEffects, ignoreTimers: true });
      await cluster.runFor(2);
      // The planned crash has not struck if the handler had fewer effects this time.
      if (cluster.isUp('c2')) cluster.resume('c2');
      await reboot(cluster, 'c2');
      await expectSettled(cluster, 5, 'c1 counted 5, and c2 crashed when that update arrived');
    }
  },
});
