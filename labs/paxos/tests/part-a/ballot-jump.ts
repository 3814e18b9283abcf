// Part A: the same refusal lifts a proposer to a far higher ballot before and after its restart.

import type { Subject } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { acceptedBy, chosenFor, cutOff, lose, propose, restart, synod } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';

/** A proposer that saves a count of its tries, or the end of a block of ballots, may save less than it uses. */
export async function restartAfterAJump(subject: Subject<Synod>): Promise<void> {
  const cluster = synod(subject, { proposers: 5, invariants: synodLaws });
  // All acceptors promise ever higher ballots to p2, which hears none of them.
  for (const acceptor of cluster.nodesOf('acceptor')) cluster.cutOneWay(acceptor, 'p2');
  lose(cluster, 'Accept', {});
  propose(cluster, 'p2', 'green');
  await cluster.runFor(20_000);
  cluster.crash('p2');
  await cluster.runFor(ROUND_TRIP_MS);
  cluster.heal();
  cutOff(cluster, 'a3');
  lose(cluster, 'Accept', { to: 'a2' });
  propose(cluster, 'p1', 'red');
  await acceptedBy(cluster, 'red', 'a1');
  await restart(cluster, 'p1');
  await cluster.runFor(ROUND_TRIP_MS);
  // Only a3 tells p1 how high to go, and a3 has missed its last ballot.
  cluster.heal();
  cutOff(cluster, 'a1');
  lose(cluster, 'Refused', { from: 'a2' });
  const asked = propose(cluster, 'p1', 'blue');
  await cluster.runFor(1000);
  cluster.heal();
  await chosenFor(cluster, asked);
}
