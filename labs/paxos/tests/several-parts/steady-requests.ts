// Parts A and B: a node has to repeat lost messages while it gets further requests.

import { answeredUnderLoad, labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog, Synod } from '../../contract.ts';
import { ANSWER_WITHIN_MS, cutOff, getDone, logCluster, put } from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { CHOSEN_WITHIN_MS, lose, propose, synod } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';

const CUT_MS = 15;
const LOAD = { everyMs: 20, situation: 'Its first messages were lost' };
const KEEP_TIMER = 'A further request leaves the running timers alone.';

export const busyProposer: LabTest = labTest<Synod>({
  id: 'A29',
  title: 'a proposer tries again while further requests keep coming',
  reading: { work: 'lamport-2001', section: '§2.4' },
  guide: `First make A2 pass. ${KEEP_TIMER}`,
  run: async (subject) => {
    // Each request may begin a ballot, so the network lets one end between two requests.
    const network = { delayMs: 1 };
    const cluster = synod(subject, { proposers: 1, network, invariants: synodLaws });
    lose(cluster, 'Prepare', {});
    const asked = propose(cluster, 'p1', 'red');
    await cluster.runFor(CUT_MS);
    cluster.heal();
    await answeredUnderLoad(cluster, asked, {
      ...LOAD,
      request: () => asked.request,
      withinMs: CHOSEN_WITHIN_MS,
    });
  },
});

export const busyClient: LabTest = labTest<ReplicatedLog>({
  id: 'B66',
  title: 'a client asks again while further requests keep coming',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: `First make B2 pass. ${KEEP_TIMER}`,
  run: async (subject) => {
    const cluster = logCluster(subject, { invariants: logLaws });
    await getDone(cluster, 'c1', put('x', 'a'));
    cutOff(cluster, 'c1');
    const asked = cluster.request('c1', put('x', 'b'));
    await cluster.runFor(CUT_MS);
    cluster.heal();
    await answeredUnderLoad(cluster, asked, {
      ...LOAD,
      request: (count) => put('y', count),
      withinMs: ANSWER_WITHIN_MS,
    });
  },
});
