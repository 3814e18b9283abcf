// Part A: a proposer answers at an Accepted or a Promised, and has heard of no majority for one ballot.

import type { Explainer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Synod } from '../../contract.ts';
import { acceptorsOf, majority } from '../../given.ts';

export const answerWithoutMajority: Explainer<Synod> = (cluster, { kind, event = 0 }) => {
  const at = cluster.responses().find((act) => act.event === event);
  if (kind !== 'invariant' || at === undefined) return undefined;
  const arrivals = cluster.delivered((act) => act.node === at.node && act.event <= event);
  const last = arrivals.find((act) => act.event === event)?.message;
  if (last?.kind === 'Promised' && last.accepted?.value === at.response.value) {
    return {
      sentence: `${at.node} answered at #${event}, when a Promised arrived`,
      at,
      advice:
        'A value that promises name need not be chosen, even if a majority names it: they may have accepted it in different ballots. Propose it in phase 2, and wait for Accepted.',
    };
  }
  if (last?.kind !== 'Accepted' || last.value !== at.response.value) return undefined;
  const voters = new Set<NodeId>();
  for (const { from, message } of arrivals)
    if (message.kind === 'Accepted' && message.ballot === last.ballot) voters.add(from);
  const needed = majority(acceptorsOf(cluster.nodes).length);
  if (voters.size >= needed) return undefined;
  return {
    sentence: `${at.node} answered at #${event}, when it had Accepted for ballot ${last.ballot} only from ${[...voters].join(', ')}`,
    at,
    advice:
      'Keep the names of those that have sent Accepted for one ballot, and compare with majority(…) of all acceptors. A promise does not count, nor an Accepted of another ballot with the same value. Each ballot begins with an empty set.',
  };
};
