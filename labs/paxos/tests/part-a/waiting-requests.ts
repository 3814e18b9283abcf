// Part A: a proposer is asked again before and after it has answered.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { chosenFor, propose, synod } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';

export const waitingRequests: LabTest = labTest<Synod>({
  id: 'A27',
  title: 'a proposer answers each of the requests that wait',
  reading: { work: 'lamport-2001', section: '§2.3' },
  guide:
    'Keep the ids of all requests that wait, in a list. When a value is chosen, answer each of them with it.',
  run: async (subject) => {
    const cluster = synod(subject, { proposers: 1, invariants: synodLaws });
    for (const value of ['red', 'blue', 'green']) {
      propose(cluster, 'p1', value);
      await cluster.runFor(ROUND_TRIP_MS / 3);
    }
    for (const asked of cluster.operations) await chosenFor(cluster, asked);
    const later = synod(subject, { invariants: synodLaws });
    await chosenFor(later, propose(later, 'p1', 'red'));
    for (const value of ['blue', 'green']) await chosenFor(later, propose(later, 'p2', value));
  },
});
