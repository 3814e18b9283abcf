import type { Explainer } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { isGenuine } from '../flaws.ts';

/** A client has answered at the very reply that completes a quorum, but with another result. */
export const outvotedAnswer: Explainer<Pbft> = (cluster, { kind, event }) => {
  const answer = cluster.acts.find((act) => act.kind === 'responded' && act.event === event);
  const last = cluster.delivered().find((act) => act.event === event)?.message;
  if (kind !== 'invariant' || answer?.kind !== 'responded' || last?.kind !== 'reply')
    return undefined;
  const asked = cluster.sent(({ node, event: at }) => node === answer.node && at < answer.event);
  const request = asked.at(-1)?.message;
  if (request?.kind !== 'request' || answer.response?.result === last.result) return undefined;
  const { replicas, f } = groupOf(cluster.nodes);
  const replies = cluster.delivered((act) => act.node === answer.node && act.event <= answer.event);
  const agreeing = replicas.filter((replica) =>
    replies.some(
      ({ message }) =>
        message.kind === 'reply' &&
        message.signer === replica &&
        message.client === answer.node &&
        message.timestamp === request.timestamp &&
        message.result === last.result &&
        isGenuine(message),
    ),
  );
  if (agreeing.length <= f) return undefined;
  return {
    sentence: `It does have f + 1 replies with the result "${last.result}", of ${agreeing.join(', ')}`,
    advice:
      'Respond with the result on which f + 1 replicas agree. The first reply may be that of a traitor, and so may any single one.',
  };
};
