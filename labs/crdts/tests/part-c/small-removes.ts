// Part C: an update that cancels a dot travels without the rest of the set.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { INTERVALS } from '../readings.ts';
import { ask, expectSettled, replicas } from '../replicas.ts';
import { jsonLength } from '../sizes.ts';
import { add, remove } from '../specifications.ts';

const LARGEST_MESSAGE = 2000;
const LONG = 'item'.padEnd(2 * LARGEST_MESSAGE, '.');

export const smallRemoves = labTest<Crdts>({
  id: 'C23',
  title: 'a remove and a repeated add send small messages, too',
  reading: INTERVALS,
  guide:
    'First make C6 pass. Buffer and send the delta of every update, and not the state after it. The delta of a remove has no element, but it is not empty: its context has the removed dots.',
  run: async (subject) => {
    const cluster = replicas(subject, { delta: 3 }, []);
    for (const element of [LONG, 'milk']) await ask(cluster, 'd1', add(element));
    await expectSettled(cluster, [LONG, 'milk'], 'd1 added both');
    for (const [update, name, value] of [
      [add('milk'), 'a second add of milk', [LONG, 'milk']],
      [remove('milk'), 'the remove of milk', [LONG]],
    ] as const) {
      const since = cluster.eventCount;
      await ask(cluster, 'd2', update);
      await expectSettled(cluster, value, `d2 answered ${name}`);
      for (const act of cluster.sent(({ event }) => event > since)) {
        const size = jsonLength(act.message);
        cluster.expect(
          size <= LARGEST_MESSAGE,
          `${act.node} sent ${size} characters to ${act.to}, although only ${name} is new; ${LARGEST_MESSAGE} are allowed`,
          act,
        );
      }
    }
  },
});
