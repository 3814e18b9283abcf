// The rule of a new view covers all parts of a new-view. This explainer gives the advice for the false part.

import type { Cluster, Explainer, Finding } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Pbft } from '../../contract.ts';
import { type Group, groupOf, type NewView, type ViewChange } from '../../given.ts';
import { baseOf, isGenuine, newViewFlaw, viewChangeFlaw } from '../flaws.ts';

/** A primary has sent a false new-view, or a backup has voted against the new-view that it got. */
export const falseNewView: Explainer<Pbft> = (cluster, { kind, event, sentence }) => {
  if (kind !== 'invariant') return undefined;
  const sent = cluster.sent((act) => act.event === event);
  for (const { node, message } of sent) {
    if (message.kind === 'new-view' && sentence.includes('sent a new-view that'))
      return ofPrimary(groupOf(cluster.nodes), node, message);
    if (message.kind === 'prepare' && sentence.includes(`view ${message.view}, but the new-view `))
      return ofBackup(cluster, node, message.view, sentence);
  }
  return undefined;
};

/** The advice for a view-change that must not count for this view. */
function adviceOn(group: Group, change: ViewChange, view: number): string | undefined {
  if (!isGenuine(change) || !group.replicas.includes(change.signer))
    return 'Verify each view-change on its own, also one in your own name, and check that its signer is a replica. verify(newView) does not check the messages inside it.';
  if (change.view !== view)
    return 'A new-view needs view-changes for that very view. One for a later view counts only for joining a view change, and for the timer.';
  if (viewChangeFlaw(group, { ...change, certificates: [] }))
    return 'Check the proof of each checkpoint above 0. It needs valid messages of 2f + 1 different replicas. Each has the `sequence` of the view-change, and all have the same whole state.';
  return (
    viewChangeFlaw(group, change) &&
    'Check each certificate. Its pre-prepare needs the same checks as one that comes alone. It needs valid prepares of 2f different backups, each with the view, the sequence and the digest of that pre-prepare.'
  );
}

function firstInvalid(group: Group, { view, viewChanges }: NewView) {
  for (const change of viewChanges) {
    const advice = adviceOn(group, change, view);
    if (advice !== undefined) return { signer: change.signer, advice };
  }
  return undefined;
}

function ofPrimary(group: Group, node: NodeId, newView: NewView): Finding<Pbft> | undefined {
  const invalid = firstInvalid(group, newView);
  if (invalid !== undefined) {
    return {
      sentence: `${node} had to leave out the view-change of ${invalid.signer}`,
      advice: invalid.advice,
    };
  }

  const minS = baseOf(newView);
  const reached = Math.max(minS, ...newView.prePrepares.map(({ sequence }) => sequence));
  const [first, ...others] = newView.viewChanges.filter(({ certificates }) =>
    certificates.some(({ prePrepare }) => prePrepare.sequence > reached),
  );
  if (first === undefined || [first, ...others].some(({ sequence }) => sequence === minS))
    return undefined;
  return {
    sentence: `O lacks a certificate of ${first.signer}, whose checkpoint ${first.sequence} is below min-s`,
    advice:
      'Take max-s and the requests of O from the certificates of all view-changes, also from those with a lower checkpoint. O has a pre-prepare for each number from min-s + 1 to max-s, both included.',
  };
}

function ofBackup(
  cluster: Cluster<Pbft>,
  node: NodeId,
  view: number,
  sentence: string,
): Finding<Pbft> | undefined {
  const group = groupOf(cluster.nodes);
  // The rule's sentence is about the last one, too.
  const newView = cluster
    .delivered((act) => act.node === node)
    .flatMap(({ message }) => (message.kind === 'new-view' && message.view === view ? message : []))
    .at(-1);
  if (newView === undefined) return undefined;
  if (sentence.includes('begins after the stable checkpoint')) {
    return {
      advice: `The new-view is valid. When you enter its view, make min-s stable, which is ${baseOf(newView)} here. From then on ignore a pre-prepare for a number up to h, also one that came early.`,
    };
  }
  const flaw = newViewFlaw(group, newView);
  if (flaw === undefined) return undefined;
  return {
    sentence: `${node} had to ignore that new-view`,
    advice: backupAdvice(group, newView, flaw),
  };
}

function backupAdvice(group: Group, newView: NewView, flaw: string): string {
  if (flaw.startsWith('has valid view-changes')) {
    return (
      firstInvalid(group, newView)?.advice ??
      'Count the different signers of the view-changes inside a new-view, not the messages. It takes 2f + 1.'
    );
  }
  if (flaw.startsWith('is ') || !isGenuine(newView))
    return 'Verify the new-view, and compare its signer with the primary of its own view.';
  return 'Compute O yourself, from all view-changes inside the new-view. Compare it with the primary’s, its length too: the view, the number and the request of each member. Each also needs the checks of a pre-prepare that comes alone.';
}
