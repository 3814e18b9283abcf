import type { Explainer } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';

/** A client answered without a quorum, right after a second copy of a reply that came from another replica. */
export const passedOnReply: Explainer<Pbft> = (cluster, { kind, event }) => {
  const copy = cluster.delivered().find((act) => act.event === event);
  if (kind !== 'invariant' || copy?.message.kind !== 'reply') return undefined;
  const { signer, signature } = copy.message;
  const first = cluster.delivered().find(({ message }) => message.signature === signature);
  if (first === undefined || first.from === copy.from) return undefined;
  return {
    sentence: `It got the reply of ${signer} at #${first.event}, and again from ${copy.from} at #${copy.event}`,
    advice: 'Count a reply for its signer, not for `from`. A traitor can pass on a true reply.',
  };
};
