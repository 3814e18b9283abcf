import type { Explainer } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';

/** A backup has entered a view in D41, although the new-view has a view-change with a false checkpoint. */
export const swappedViewChange: Explainer<Pbft> = (cluster, { kind }) => {
  const got = cluster
    .delivered(({ node }) => node === 's3')
    .find(({ message }) => message.kind === 'new-view');
  if (kind !== 'invariant' || got?.message.kind !== 'new-view') return undefined;
  const lie = got.message.viewChanges.find(({ sequence }) => sequence > 0);
  if (lie === undefined) return undefined;
  return {
    sentence: `The new-view of #${got.event} claims checkpoint ${lie.sequence} in the name of ${lie.signer}, whose earlier view-change is valid and has none`,
    advice:
      'Check the very view-changes that are inside the new-view, also one in your own name. Do not check a stored one in their place: the primary may have put in another.',
  };
};
