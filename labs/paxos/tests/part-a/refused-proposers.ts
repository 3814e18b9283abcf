// Part A: several proposers hear of the same promise, and each has to get above it with a ballot of its own.

import { labTest, type LabTest, type SentAct, type Subject } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { type Ballot, ROUND_TRIP_MS } from '../../given.ts';
import { lose, propose, synod } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';

const REFUSED = ['p1', 'p2', 'p3'];

/** In this time, the two proposers of the reference overtake each other dozens of times. */
const DUEL_MS = 20_000;
const SHOWN_BALLOTS = 6;

/** Two proposers reach only a1, so neither gets a majority, and a1 refuses them in turn. */
async function refuseInTurn(subject: Subject<Synod>): Promise<void> {
  const cluster = synod(subject, { proposers: 5, invariants: synodLaws });
  for (const acceptor of ['a2', 'a3']) cluster.crash(acceptor);
  propose(cluster, 'p1', 'red');
  propose(cluster, 'p2', 'blue');
  const ballots = (): { act: SentAct<Synod>; ballot: Ballot }[] =>
    cluster
      .sent()
      .flatMap((act) =>
        act.to === 'a1' && act.message.kind === 'Prepare'
          ? [{ act, ballot: act.message.ballot }]
          : [],
      );
  const isInexact = ({ ballot }: { ballot: Ballot }): boolean => ballot > Number.MAX_SAFE_INTEGER;
  // Ballots that grow fast become Infinity, which no message can carry. So the scene ends before that.
  while (cluster.nowMs < DUEL_MS && !ballots().some(isInexact)) await cluster.runFor(1000);
  const all = ballots();
  const inexact = all.find(isInexact);
  if (inexact === undefined || inexact === all[0]) return;
  const own = all.filter(({ act }) => act.node === inexact.act.node);
  const first = [...new Set(own.map(({ ballot }) => ballot))].slice(0, SHOWN_BALLOTS);
  cluster.expect(
    false,
    `the ballots of ${inexact.act.node} began with ${first.join(', ')}, and have grown to ${inexact.ballot}. Above 2 ** 53 a number loses its last digits, so two attempts can get the same ballot`,
    inexact.act,
    'Refused names a ballot, not a round. If a ballot is round × step + place, divide that promise by the step before you take it for your round. Otherwise each refusal multiplies your ballot.',
  );
}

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
    await refuseInTurn(subject);
  },
});
