// Part A: a proposer that believes a wrong Learn gives the wrong answer, but the sender has made the mistake.

import type { Explainer } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { acceptorsOf, majority } from '../../given.ts';

export const earlyLearn: Explainer<Synod> = (cluster, { kind, event }) => {
  const answer = cluster.responses().find((act) => act.event === event);
  // The proposer may have got the Learn before its request.
  const arrival = cluster
    .delivered((act) => act.node === answer?.node && act.event <= answer.event)
    .findLast((act) => act.event === event || act.message.kind === 'Learn');
  if (kind !== 'invariant' || answer === undefined || arrival?.message.kind !== 'Learn')
    return undefined;
  const { value } = arrival.message;
  const [at] = cluster.sent(({ message }) => message.kind === 'Learn' && message.value === value);
  if (at === undefined || answer.response.value !== value) return undefined;
  const voters = new Map<number, Set<string>>();
  for (const { node, message } of cluster.sent((act) => act.event <= at.event)) {
    if (message.kind !== 'Accepted' || message.value !== value) continue;
    voters.set(message.ballot, (voters.get(message.ballot) ?? new Set<string>()).add(node));
  }
  const needed = majority(acceptorsOf(cluster.nodes).length);
  if ([...voters.values()].some(({ size }) => size >= needed)) return undefined;
  return {
    sentence: `${at.node} sent Learn with '${value}' at #${at.event}, and no majority had accepted that value in one ballot`,
    at,
    advice:
      'Send Learn only when a majority has sent Accepted for one ballot, and send the value of that ballot. Neither your own wish nor a value that a promise names is known to be chosen.',
  };
};
