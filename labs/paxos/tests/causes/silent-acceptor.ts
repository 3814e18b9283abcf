// Part A: a proposer is far behind, and the acceptor that could tell it says nothing.

import type { Explainer } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { acceptorsOf } from '../../given.ts';

/** With fewer ballots, a proposer may only be unlucky in a duel. */
const MANY_BALLOTS = 5;

export const silentAcceptor: Explainer<Synod> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  for (const { node, answered, abandoned } of cluster.operations) {
    if (answered || abandoned) continue;
    const sentAccept = cluster.sent((act) => act.node === node && act.message.kind === 'Accept');
    const since = sentAccept.at(-1)?.event ?? 0;
    for (const acceptor of acceptorsOf(cluster.nodes)) {
      const answers = cluster.sent((act) => act.node === acceptor);
      if (answers.some(({ message }) => message.kind === 'Refused')) continue;
      const promise = answers.findLast(({ message }) => message.kind === 'Promised');
      if (promise?.message.kind !== 'Promised') continue;
      const promised = promise.message.ballot;
      const ballots = cluster
        .delivered((act) => act.node === acceptor && act.from === node)
        .filter(({ event }) => event > Math.max(promise.event, since))
        .flatMap(({ message }) => (message.kind === 'Prepare' ? [message.ballot] : []));
      const { size } = new Set(ballots);
      if (size < MANY_BALLOTS || ballots.some((ballot) => ballot >= promised)) continue;
      return {
        sentence: `${acceptor} had promised ballot ${promised} at #${promise.event}. It got ${size} lower ballots from ${node} after that, the last one ${ballots.at(-1)}, and sent no Refused`,
        advice:
          'An acceptor that is silent breaks no promise, but a proposer that is far behind then needs too many tries. Answer a Prepare below your promise with Refused, and let the proposer begin its next ballot above the promised one.',
      };
    }
  }
  return undefined;
};
