// Part C: the buffer empties although acknowledgements are lost, follow a restart, or have numbers of two digits.

import { explainedTest, labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { deltaTrail } from '../causes/delta-trail.ts';
import { INTERVALS } from '../readings.ts';
import { ask, expectSettled, reboot, replicas, type Replicas } from '../replicas.ts';
import { setRules } from '../set-replicas.ts';
import { adviceOnSize, storedBy } from '../sizes.ts';
import { add, remove } from '../specifications.ts';

const LARGEST_NODE = 4000;
const LONG = 'item'.padEnd(LARGEST_NODE, '.');

async function addAndRemoveLongElement(cluster: Replicas): Promise<void> {
  await ask(cluster, 'd1', add(LONG));
  await ask(cluster, 'd1', remove(LONG));
  await ask(cluster, 'd1', add('milk'));
}

async function expectEmptyBuffer(cluster: Replicas, story: string, advice: string): Promise<void> {
  await expectSettled(cluster, ['milk'], 'd1 added milk, and removed the long element');
  // A design may drop its deltas some time after the replicas agree.
  if (storedBy(cluster, 'd1') > LARGEST_NODE) await cluster.runFor(SETTLE_MS);
  const size = storedBy(cluster, 'd1');
  cluster.expect(
    size <= LARGEST_NODE,
    `${story}. d1 keeps ${size} characters, although both replicas have shown only milk for seconds; ${LARGEST_NODE} are allowed`,
    cluster.delivered((act) => act.node === 'd1').at(-1),
    adviceOnSize(cluster, 'd1', advice),
  );
}

const emptyBuffer = labTest<Crdts>({
  id: 'C15',
  title: 'the buffer empties after a lost acknowledgement, a restart, and the tenth delta',
  reading: INTERVALS,
  guide:
    'First make C6 pass. Acknowledge every delta that arrives, also a copy. Compare acknowledgements as numbers.',
  run: async (subject) => {
    const lossy = replicas(subject, { delta: 2 }, setRules);
    lossy.cutOneWay('d2', 'd1');
    await addAndRemoveLongElement(lossy);
    await lossy.runFor(500);
    lossy.heal();
    await expectEmptyBuffer(
      lossy,
      'the first messages of d2 were lost',
      'Acknowledge a copy of a delta, too. Its sender repeats it because the acknowledgement did not arrive.',
    );

    const busy = replicas(subject, { delta: 2 }, setRules);
    for (let round = 0; round < 8; round++) await ask(busy, 'd1', add('milk'));
    await busy.runFor(500);
    await addAndRemoveLongElement(busy);
    await expectEmptyBuffer(
      busy,
      'd1 made 8 updates, and later 3 more',
      'Compare acknowledgements as numbers. As text, 11 sorts before 8.',
    );

    const restarted = replicas(subject, { delta: 2 }, setRules);
    await ask(restarted, 'd1', add('milk'));
    await restarted.runFor(500);
    await reboot(restarted, 'd1');
    await addAndRemoveLongElement(restarted);
    await expectEmptyBuffer(
      restarted,
      'd1 restarted, and then made 3 updates',
      'Acknowledgements must count after a restart, too, also those of a whole state. An acknowledgement repeats the numbers of the message that arrived: that of the delta, and that of the start if you number the starts.',
    );
  },
});

/** The guide is about the buffer, so a wrong value needs advice of its own. */
export const acknowledgements = explainedTest(emptyBuffer, deltaTrail);
