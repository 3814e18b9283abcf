import type { Explainer } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { baseOf, viewChangeFlaw } from '../flaws.ts';

/** A primary has sent a false new-view. The rule's advice covers all its parts, and this advice covers the false one. */
export const falseNewView: Explainer<Pbft> = (cluster, { kind, event, sentence }) => {
  if (kind !== 'invariant' || !sentence.includes('sent a new-view that')) return undefined;
  const [at] = cluster.sent((act) => act.event === event && act.message.kind === 'new-view');
  if (at?.message.kind !== 'new-view') return undefined;
  const { viewChanges, prePrepares } = at.message;
  const group = groupOf(cluster.nodes);

  const invalid = viewChanges.find((one) => viewChangeFlaw(group, one));
  if (invalid !== undefined) {
    return {
      sentence: `${at.node} had to ignore the view-change of ${invalid.signer}`,
      advice: viewChangeFlaw(group, { ...invalid, certificates: [] })
        ? 'Check the proof of each checkpoint above 0. It needs valid messages of 2f + 1 different replicas. Each has the `sequence` of the view-change, and all have the same whole state.'
        : 'Check each certificate. Its pre-prepare needs the same checks as one that comes alone. It needs valid prepares of 2f different backups, each with the view, the sequence and the digest of that pre-prepare.',
    };
  }

  const minS = baseOf(at.message);
  const reached = Math.max(minS, ...prePrepares.map(({ sequence }) => sequence));
  const [first, ...others] = viewChanges.filter(({ certificates }) =>
    certificates.some(({ prePrepare }) => prePrepare.sequence > reached),
  );
  if (first === undefined || [first, ...others].some(({ sequence }) => sequence === minS))
    return undefined;
  return {
    sentence: `O lacks a certificate of ${first.signer}, whose checkpoint ${first.sequence} is below min-s`,
    advice:
      'Take max-s and the requests of O from the certificates of all view-changes, also from those with a lower checkpoint. O has a pre-prepare for each number from min-s + 1 to max-s, both included.',
  };
};
