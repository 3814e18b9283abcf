// Part B. The student's crash has left all participants in doubt, and one decides anyway. Advice on blockingCrash would mislead.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR, participantsOf } from '../../given.ts';

export const guessedOutcome: Explainer<Transactions> = (cluster, { sentence }) => {
  if (!sentence.endsWith('so this crash does not block it')) return undefined;
  const [decision] = cluster.outputs('decided');
  if (decision === undefined) return undefined;
  const votes = cluster.outputs('prepared').filter(({ event }) => event < decision.event);
  if (participantsOf(cluster.nodes).some((one) => votes.every(({ node }) => node !== one)))
    return undefined;
  const heard = cluster.delivered(({ node }) => node === COORDINATOR)[0]?.event ?? Infinity;
  // Such a message may carry a decision.
  if (cluster.sent(({ node, event }) => node === COORDINATOR && event >= heard).length > 0)
    return undefined;
  return {
    sentence: `${decision.node} ${decision.data.outcome} t1, although all participants were in doubt: ${COORDINATOR} had crashed before it told a decision`,
    isWhole: true,
    advice:
      'blockingCrash is right. A participant in doubt decides only when a node tells it the outcome. If all the others are in doubt too, it keeps asking: the coordinator may have committed, or aborted because a vote was late.',
  };
};
