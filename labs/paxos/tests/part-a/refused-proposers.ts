// Part A: several proposers hear of the same promise, and each has to get above it with a ballot of its own.

import { labTest, type LabTest, type SentAct } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { type Ballot, ROUND_TRIP_MS } from '../../given.ts';
import { lose, propose, synod } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';

const REFUSED = ['p1', 'p2', 'p3'];

export const refusedProposers: LabTest = labTest<Synod>({
  id: 'A36',
  title: 'proposers that hear of the same promise go on with different ballots',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide:
    'First make A8 and A25 pass. In this scene the acceptors refuse three proposers, and name the same promise to each. That promise plus 1 is the same ballot for all three. Take the next of your own numbers above it.',
  run: async (subject) => {
    const cluster = synod(subject, { proposers: 4, invariants: synodLaws });
    // The acceptors promise ever higher ballots to p4, which hears none of them.
    for (const acceptor of cluster.nodesOf('acceptor')) cluster.cutOneWay(acceptor, 'p4');
    lose(cluster, 'Accept', {});
    propose(cluster, 'p4', 'green');
    await cluster.runFor(2000);
    cluster.crash('p4');
    await cluster.runFor(ROUND_TRIP_MS);
    for (const proposer of REFUSED) propose(cluster, proposer, proposer);
    // Only their first requests arrive, so no proposer hears of a later promise.
    await cluster.runFor(ROUND_TRIP_MS / 4 + 1);
    lose(cluster, 'Prepare', {});
    await cluster.runFor(1000);
    const firsts = new Map<Ballot, SentAct<Synod>>();
    for (const act of cluster.sent()) {
      if (act.message.kind !== 'Prepare') continue;
      const { ballot } = act.message;
      const first = firsts.get(ballot) ?? act;
      firsts.set(ballot, first);
      cluster.expect(
        first.node === act.node,
        `${first.node} began ballot ${ballot} at #${first.event}, and ${act.node} began the same ballot at #${act.event}`,
        act,
      );
    }
    cluster.expect(firsts.size > 0, 'four proposers were asked, and none has sent Prepare');
  },
});
