import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { group, periods, reportsOf, toldWithinMs } from '../group.ts';

export const leftAlone = labTest<Swim>({
  id: 'A10',
  title: 'a member that is left alone reports the failure once',
  reading: { work: 'das-2002', section: '§3.1, SWIM Failure Detector' },
  guide:
    'Judge each probe once, and then forget it. A period may have no probe, because nobody is left to probe.',
  run: async (subject) => {
    const cluster = group(subject, 2);
    await cluster.runFor(periods(1.5));
    cluster.crash('m2');
    await cluster.runFor(toldWithinMs(2) + periods(3));
    const reports = reportsOf(cluster, 'm2');
    cluster.expect(
      reports.length > 0,
      'm2 crashed, and m1 never reported it',
      undefined,
      'In a group of two there is no proxy to ask. A probe without an ack fails all the same, so judge it when its period ends, whether you have sent ping-reqs or not. If A1 to A3 fail, too, begin with those.',
    );
    const [first, again] = reports.filter(({ data }) => data.state === 'confirmed');
    cluster.expect(
      again === undefined,
      `m1 reported at #${first?.event} that m2 failed, and reported it again`,
      again,
    );
  },
});
