// Part C: a delta changes the dots of a replica, and leaves its value as it is.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { expectPassedOn } from '../passed-on.ts';
import { INTERVALS } from '../readings.ts';
import {
  ask,
  cut,
  expectSettled,
  fail,
  reboot,
  replicas,
  type Replicas,
  shownBy,
} from '../replicas.ts';
import { setRules } from '../set-replicas.ts';
import { expectEmptySetToTravel } from '../several-parts/empty-sets.ts';
import { expectLookalikesShown } from '../several-parts/lookalike-sets.ts';
import { expectSecondAddToSurvive } from '../several-parts/saved-dots.ts';
import { add, remove, told } from '../specifications.ts';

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

/** The second add replaces a dot, so the state of d2 keeps its value, its number of dots and its size. */
async function expectReplacedDotToTravel(cluster: Replicas): Promise<void> {
  cut(cluster, ['d1', 'd3']);
  for (const story of ['d1 added it', 'd1 added it twice']) {
    await ask(cluster, 'd1', add('milk'));
    await expectSettled(cluster, ['milk'], story);
  }
  await ask(cluster, 'd3', remove('milk'));
  await cluster.runFor(SETTLE_MS);
  for (const node of cluster.nodes) {
    const at = shownBy(cluster, node);
    if (told(at?.data?.value) === told([])) continue;
    fail(cluster, {
      sentence: `${node} shows ${told(at?.data?.value)} instead of []: d1 added milk twice, and d3 removed it when both adds had had time to reach it through d2`,
      at,
      advice:
        'Check that d3 has the second dot before its remove. That add replaces one dot by another, so the state of d2 keeps its value and its size. Such a delta is news, too: merge it, save it, and pass it on.',
    });
  }
}

/** The first remove changes neither the value nor the context of d2. Only the second one shows whether d2 took it for news. */
async function expectHiddenRemoveToCount(cluster: Replicas, restarts: boolean): Promise<void> {
  cluster.partition(['d1', 'd2'], ['d3']);
  await ask(cluster, 'd1', add('milk'));
  await ask(cluster, 'd3', add('milk'));
  await expectSettled(cluster, ['milk'], 'd1 and d3 each added it');
  cluster.heal();
  cluster.partition(['d1'], ['d2', 'd3']);
  await ask(cluster, 'd1', remove('milk'));
  await cluster.runFor(SETTLE_MS);
  cluster.heal();
  cut(cluster, ['d1', 'd3']);
  const story = 'd1 and d3 each added milk, and d1 removed it before it had the add of d3';
  await expectSettled(cluster, ['milk'], story);
  if (restarts) {
    await reboot(cluster, 'd2');
    await expectSettled(cluster, ['milk'], `${story}. Then d2 restarted`);
  }
  await ask(cluster, 'd1', remove('milk'));
  await cluster.runFor(SETTLE_MS);
  for (const node of cluster.nodes) {
    const at = shownBy(cluster, node);
    if (told(at?.data?.value) === told([])) continue;
    fail(cluster, {
      sentence: `${node} shows ${told(at?.data?.value)} instead of []: ${story}. Then ${restarts ? 'd2 restarted, and ' : ''}d1 removed milk again, with the add of d3`,
      at,
      advice:
        node === 'd1'
          ? 'A remove cancels every dot that its element has, whichever replica made it.'
          : `Follow both removes of d1 to ${node}. The first one takes one of the two dots of milk from d2, and leaves its value and its context as they are. Such a delta is news, too: merge it, save it, and pass it on.`,
    });
  }
}

export const unseenDelta = labTest<Crdts>({
  id: 'C13',
  title:
    'a delta that changes only dots or the context is merged, saved and passed on, and a similar set is shown',
  reading: INTERVALS,
  guide:
    'First make C4 pass. To tell whether a delta is news, compare dots and contexts. The value stays the same when an element gets a second dot. If a dot was never sent: only an acknowledgement shows that a peer has your deltas, and a delta from that peer does not. If a remove was never sent: its context has the dots of other replicas, and those replicas need it, too.',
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
    for (const restarts of [false, true])
      await expectHiddenRemoveToCount(replicas(subject, { delta: 3 }, setRules), restarts);
    await expectReplacedDotToTravel(replicas(subject, { delta: 3 }, setRules));
  },
});
