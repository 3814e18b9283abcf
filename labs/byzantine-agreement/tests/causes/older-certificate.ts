import type { Explainer } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';

/** A view-change has a certificate for a number, but the number has prepared again in a later view. */
export const olderCertificate: Explainer<Pbft> = (cluster, { kind, event, sentence }) => {
  if (kind !== 'invariant' || !sentence.includes('without the certificate')) return undefined;
  const [at] = cluster.sent((act) => act.event === event && act.message.kind === 'view-change');
  if (at?.message.kind !== 'view-change') return undefined;
  const own = cluster.sent(({ node }) => node === at.node);
  const old = at.message.certificates.find(({ prePrepare: { sequence, view } }) =>
    own.some(
      ({ message }) =>
        message.kind === 'commit' && message.sequence === sequence && message.view > view,
    ),
  );
  if (old === undefined) return undefined;
  const { sequence, view } = old.prePrepare;
  return {
    sentence: `For number ${sequence} it still has the certificate of view ${view}`,
    advice:
      'Replace the certificate each time its number prepares in a later view, also if the request is the same or is executed. A new primary chooses by the view of a certificate, so another request could beat the old one.',
  };
};
