// Rules that must hold after every event of part C.

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FlexibleSynod } from '../../contract.ts';
import { ONE_VALUE, P2B, watchAnswers, watchChosenValue } from '../synod-laws.ts';

const oneValue = invariant<FlexibleSynod>(ONE_VALUE, watchAnswers, {
  advice:
    'A quorum of phase 1 and one of phase 2 always have an acceptor in common. Did the proposer wait for all acceptors of a quorum of phase 1, and take the value of the highest ballot that they named?',
});

const chosenByAQuorum = invariant<FlexibleSynod>(
  'a value is chosen when all acceptors of a quorum of phase 2 have accepted it in one ballot',
  (report, cluster) => {
    const voters = cluster.nodesOf('acceptor');
    const accepted = new Map<string, Set<NodeId>>();
    return (act) => {
      if (act.kind === 'sent' && act.message.kind === 'Accepted' && voters.includes(act.node)) {
        const proposal = JSON.stringify([act.message.value, act.message.ballot]);
        accepted.set(proposal, (accepted.get(proposal) ?? new Set()).add(act.node));
      }
      if (act.kind !== 'responded') return;
      const { value } = act.response;
      const quorums = cluster.operations[0]?.request.quorums.acceptances ?? [];
      const by = [...accepted].filter(([proposal]) =>
        proposal.startsWith(`[${JSON.stringify(value)},`),
      );
      const isChosen = by.some(([, acceptors]) =>
        quorums.some((quorum) => quorum.every((acceptor) => acceptors.has(acceptor))),
      );
      if (isChosen) return;
      const names = by.map(([, acceptors]) => [...acceptors].join(' and '));
      report(
        `${act.node} answered that '${value}' is chosen, and it was accepted by ${names.join(', and in another ballot by ') || 'nobody'}: no quorum of phase 2 is among them`,
      );
    };
  },
  {
    advice:
      'Count who has accepted in this one ballot. The value is chosen when all acceptors of one of the quorums for phase 2 are among them: a number of acceptors says nothing here.',
  },
);

const theChosenValueStays = invariant<FlexibleSynod>(
  P2B,
  (report, cluster) =>
    watchChosenValue(report, 'a quorum of phase 2', (acceptors) => {
      const quorums = cluster.operations[0]?.request.quorums.acceptances ?? [];
      return quorums.some((quorum) => quorum.every((acceptor) => acceptors.has(acceptor)));
    }),
  {
    advice:
      'With promises of a quorum of phase 1 for this very ballot, take the value of the highest ballot that one of them names. Only if none names any may you propose your own.',
  },
);

export const invariants = [oneValue, chosenByAQuorum, theChosenValueStays];
