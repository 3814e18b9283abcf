// Part C: a proposer hears a whole quorum in ballot after ballot, and does not take the next step.

import type { DeliveredAct, Explainer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FlexibleSynod } from '../../contract.ts';
import type { Ballot, Quorums } from '../../given.ts';

/** A single ballot may have timed out before its answers came. */
const MANY_BALLOTS = 5;

const PHASES = [
  { answer: 'Promised', sets: 'promises', step: 'send Accept' },
  { answer: 'Accepted', sets: 'acceptances', step: 'answer' },
] as const;

type Phase = (typeof PHASES)[number];
type Acts = Parameters<Explainer<FlexibleSynod>>[0]['acts'];

interface Heard {
  readonly at: DeliveredAct<FlexibleSynod>;
  readonly quorum: readonly NodeId[];
}

export const ignoredQuorum: Explainer<FlexibleSynod> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  for (const { node, request, answered, abandoned } of cluster.operations) {
    if (answered || abandoned) continue;
    const acts = cluster.acts.filter((act) => act.node === node);
    for (const phase of PHASES) {
      const ignored = quorumsIgnored(acts, request.quorums, phase);
      const [first] = ignored;
      if (first === undefined || ignored.size < MANY_BALLOTS) continue;
      const [ballot, { at, quorum }] = first;
      return {
        sentence: `At #${at.event}, ${node} had ${phase.answer} for its present ballot ${ballot} from all of {${quorum.join(' ')}}. That is a set of quorums.${phase.sets}, but ${node} did not ${phase.step}. It did the same in ${ignored.size - 1} later ballots`,
        at,
        advice: `Keep the names of those that have sent ${phase.answer} for the present ballot. When they include all acceptors of one set of quorums.${phase.sets}, ${phase.step}, whichever others have answered.`,
      };
    }
  }
  return undefined;
};

/** The ballots in which one proposer has heard a quorum of this phase in time, and has not gone on. */
function quorumsIgnored(acts: Acts, quorums: Quorums, phase: Phase): Map<Ballot, Heard> {
  const ignored = new Map<Ballot, Heard>();
  let present: { readonly ballot: Ballot; readonly from: Set<NodeId> } | undefined;
  for (const act of acts) {
    if (act.kind === 'crashed') present = undefined;
    if (act.kind === 'responded') ignored.clear();
    if ((act.kind !== 'sent' && act.kind !== 'delivered') || act.message.kind === 'Learn') continue;
    const { kind, ballot } = act.message;
    if (kind === 'Prepare' && ballot !== present?.ballot) present = { ballot, from: new Set() };
    if (ballot !== present?.ballot) continue;
    // A proposer may give a ballot up at its first refusal.
    if (kind === 'Refused' || (kind === 'Accept' && phase.answer === 'Promised')) {
      ignored.delete(ballot);
      present = undefined;
    } else if (act.kind === 'delivered' && kind === phase.answer && !ignored.has(ballot)) {
      const heard = present.from.add(act.from);
      const quorum = quorums[phase.sets].find((set) => set.every((one) => heard.has(one)));
      if (quorum !== undefined) ignored.set(ballot, { at: act, quorum });
    }
  }
  return ignored;
}
