// Part A: each vote is a promise, also that of an acceptor that has voted before.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { lawsWith } from '../steering.ts';
import {
  acceptedBy,
  CHOSEN_WITHIN_MS,
  chosenFor,
  cutOff,
  lose,
  propose,
  restart,
  synod,
} from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';

const guide =
  'First make A6 and A35 pass. In this scene a3 accepts red. Then it accepts green in a ballot whose Prepare it never got, and a lower Accept for blue arrives. It must not replace green. Each vote raises the promise to its own ballot, also if it replaces an earlier vote. Save that promise, too.';

export const secondVote: LabTest = labTest<Synod>({
  id: 'A40',
  title: 'a vote that replaces an earlier one is a promise, too',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide,
  run: async (subject) => {
    for (const restarts of [false, true]) {
      const cluster = synod(subject, { proposers: 4, invariants: lawsWith(guide, synodLaws) });
      /** Only a3 can get the request to accept this value. */
      const asksToAccept = async (proposer: string, value: string): Promise<void> => {
        for (const to of ['a1', 'a2']) lose(cluster, 'Accept', { from: proposer, to });
        propose(cluster, proposer, value);
        await cluster.runUntil(
          () =>
            cluster.sent(({ node, message }) => node === proposer && message.kind === 'Accept')
              .length > 0,
          { withinMs: CHOSEN_WITHIN_MS, what: `${proposer} sends Accept` },
        );
        cluster.crash(proposer);
        await cluster.runFor(ROUND_TRIP_MS);
      };
      cutOff(cluster, 'p4');
      // A proposer may ask only the acceptors that have promised. Then a3 gets no request.
      lose(cluster, 'Prepare', { to: 'a3' });
      await asksToAccept('p1', 'red');
      const byMs = CHOSEN_WITHIN_MS;
      const late = { message: 'Accept', from: 'p2', to: 'a3', verdict: 'delay', byMs } as const;
      cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...late });
      await asksToAccept('p2', 'blue');
      lose(cluster, 'Accept', { from: 'p3', to: 'a1' });
      lose(cluster, 'Accepted', { to: 'p3' });
      propose(cluster, 'p3', 'green');
      await acceptedBy(cluster, 'green', 'a2');
      cluster.crash('p3');
      await cluster.runFor(ROUND_TRIP_MS);
      if (restarts) await restart(cluster, 'a3');
      await cluster.runFor(byMs);
      cluster.heal();
      cutOff(cluster, 'a2');
      await chosenFor(cluster, propose(cluster, 'p4', 'black'));
    }
  },
});
