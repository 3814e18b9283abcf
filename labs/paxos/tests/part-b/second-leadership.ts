// Part B: a leader is replaced while it collects commands, and later leads again.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  except,
  getDone,
  lastHeardBy,
  logCluster,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { ALONE_MS, favour, runAtMost } from '../steering.ts';

const ADVICE =
  'First make B2 and B7 pass. In this scene a leader stands still, and then gets a command and a higher ballot at the same moment. Later it can lead again. If you cancel the timer of a batch when you give up a ballot, also set back each field that says that this timer is running.';

export const secondLeadership: LabTest = labTest<ReplicatedLog>({
  id: 'B104',
  title: 'a leader that was replaced while it collected a command can lead again',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: 'First make B2 and B7 pass.',
  run: async (subject) => {
    const cluster = logCluster(subject, { invariants: logLaws });
    await getDone(cluster, 'c1', append('x', 'a'));
    const leader = lastHeardBy(cluster, 'c1');
    const [voter = '', third = ''] = except(cluster, leader);
    cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: leader, forMs: ALONE_MS });
    await getDone(cluster, 'c1', append('x', 'b'));
    await cluster.runFor(ALONE_MS);
    cluster.crash(third);
    await favour(cluster, leader, [voter]);
    const asked = cluster.request('c1', append('x', 'c'));
    await runAtMost(cluster, ANSWER_WITHIN_MS, () => asked.answered);
    cluster.expect(
      asked.answered,
      `c1 has no answer after ${ANSWER_WITHIN_MS} ms, though ${leader} and ${voter} are up and make a majority. ${leader} led at first, and was replaced while it stood still`,
      asked,
      ADVICE,
    );
  },
});
