import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES, spreadRounds } from '../../given.ts';
import { names, periods } from '../group.ts';
import { howOften } from '../how-often.ts';
import { amongPuppets, carries, news, sentSince, tell } from '../puppets.ts';

/** The count is the same whether the failed members are part of n or not. */
const SIZE = 30;
const FAILED = 2 * MOST_UPDATES;

export const slowNews = labTest<Swim>({
  id: 'B10',
  title: 'an update that has to wait for room is not forgotten because of its age',
  reading: { work: 'das-2002', section: '§4.1, Infection-Style Dissemination Component' },
  guide:
    'First make B7 pass. Count the messages that carry an update, and forget it only by that count. Set no limit in periods or milliseconds: after many failures, an update waits long for its turns.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, SIZE);
    const times = spreadRounds(SIZE);
    const failures = names(SIZE)
      .slice(-FAILED)
      .map((node) => news(node, 'confirmed'));
    const heard = await tell(cluster, failures.slice(0, MOST_UPDATES));
    await tell(cluster, failures.slice(MOST_UPDATES));
    // Nobody pings m1, so it sends one message in a period, and needs twice the usual time.
    await cluster.runFor(periods(3 * times));
    for (const failure of failures) {
      const carriers = sentSince(cluster, heard).filter((act) => carries(act, failure));
      cluster.expect(
        carriers.length >= times,
        `m1 heard that ${FAILED} members failed, and then had only its own pings to pass that on. In ${3 * times} periods it said ${howOften(carriers.length)} that ${failure.member} failed, instead of ${times} times`,
        carriers.at(-1) ?? heard,
      );
    }
  },
});
