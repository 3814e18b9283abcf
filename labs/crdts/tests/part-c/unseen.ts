// Part C: a delta changes the dots of a replica, and leaves its value as it is.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { expectPassedOn } from '../passed-on.ts';
import { INTERVALS } from '../readings.ts';
import { ask, cut, expectSettled, reboot, replicas, type Replicas } from '../replicas.ts';
import { setRules } from '../set-replicas.ts';
import { expectEmptySetToTravel } from '../several-parts/empty-sets.ts';
import { expectLookalikesShown } from '../several-parts/lookalike-sets.ts';
import { expectSecondAddToSurvive } from '../several-parts/saved-dots.ts';
import { add, remove } from '../specifications.ts';

async function expectReceivedDotToSurvive(cluster: Replicas): Promise<void> {
  await ask(cluster, 'd1', add('milk'));
  await expectSettled(cluster, ['milk'], 'd1 added it');
  await ask(cluster, 'd1', add('milk'));
  await expectSettled(cluster, ['milk'], 'd1 added it twice');
  await reboot(cluster, 'd2');
  // A design may fetch a lost delta again instead of saving it.
  await expectSettled(cluster, ['milk'], 'd1 added it twice, and d2 restarted');
  await ask(cluster, 'd2', remove('milk'));
  await expectPassedOn(cluster, {
    writer: 'd2',
    value: [],
    story:
      'd1 added milk twice, and d2 restarted and removed it when both adds had had time to reach it',
    advice: () =>
      'Check that d2 has the second dot after its restart. Save a received delta before you acknowledge it, even if the value stays the same.',
  });
}

export const unseenDelta = labTest<Crdts>({
  id: 'C13',
  title:
    'a delta that changes only dots or the context is merged, saved and passed on, and a similar set is shown',
  reading: INTERVALS,
  guide:
    'First make C4 pass. To tell whether a delta is news, compare dots and contexts. The value stays the same when an element gets a second dot. If a dot was never sent: only an acknowledgement shows that a peer has your deltas, and a delta from that peer does not.',
  run: async (subject) => {
    const cluster = replicas(subject, { delta: 3 }, setRules);
    cut(cluster, ['d1', 'd3']);
    for (const node of cluster.nodes) await ask(cluster, node, add('milk'));
    await expectSettled(cluster, ['milk'], 'each replica added it');
    await ask(cluster, 'd3', remove('milk'));
    await expectSettled(
      cluster,
      [],
      'each replica added milk, and d3 removed it when all three adds had had time to reach it',
    );
    await expectSecondAddToSurvive(replicas(subject, { delta: 2 }, setRules), 'd1', 'd2');
    await expectReceivedDotToSurvive(replicas(subject, { delta: 2 }, setRules));
    await expectEmptySetToTravel(replicas(subject, { delta: 3 }, setRules));
    await expectLookalikesShown(replicas(subject, { delta: 2 }, setRules));
  },
});
