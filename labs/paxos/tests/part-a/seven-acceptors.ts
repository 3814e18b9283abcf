// Part A: a majority of seven acceptors is four, and it may be the last four.

import type { Subject } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { CHOSEN_WITHIN_MS, cutOff, propose, synod } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';

export async function sevenAcceptors(subject: Subject<Synod>): Promise<void> {
  const cluster = synod(subject, { acceptors: 7, proposers: 1, invariants: synodLaws });
  // The rules fail a proposer that takes three answers for a majority.
  cutOff(cluster, 'a4', 'a5', 'a6', 'a7');
  const asked = propose(cluster, 'p1', 'red');
  await cluster.runFor(500);
  cluster.heal();
  cutOff(cluster, 'a1', 'a2', 'a3');
  await cluster.runUntil(() => asked.answered, {
    withinMs: CHOSEN_WITHIN_MS,
    what: 'p1 answers, now that it reaches four of seven acceptors',
    cause: () => {
      const sent = cluster.sent(({ node }) => node === 'p1');
      const unasked = cluster
        .nodesOf('acceptor')
        .filter((one) => sent.every(({ to }) => to !== one));
      if (unasked.length === 0) return undefined;
      return {
        sentence: `p1 has sent nothing to ${unasked.join(', ')}`,
        at: sent.at(-1),
        advice: 'There may be any number of acceptors. Ask all of acceptorsOf(this.peers).',
      };
    },
  });
}
