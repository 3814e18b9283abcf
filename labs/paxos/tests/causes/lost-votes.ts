// Part D: a leader proposes another value for a chosen slot. Follows the votes for the chosen value, to find where they got lost.

import type { Explainer, Finding, OutputAct } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import type { LogCluster } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';
import { crashBetween, mayLackEffects } from './restarts.ts';
import { membersOf } from './slot-members.ts';

type Vote = OutputAct<ReplicatedLog, 'accepted'>;
type Cause = Finding<ReplicatedLog>;

const ASK_THE_MEMBERS =
  'A leader needs the promises of a majority of the members of the slot. After a change of the members, propose nothing until the new ones have promised: they may have chosen the next slot already.';

export const lostVotes: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  if (kind !== 'invariant' || mayLackEffects(cluster)) return undefined;
  for (const claim of cluster.outputs('chosen')) {
    const { slot, command } = claim.data;
    const members = membersOf(cluster, slot);
    const inSlot = cluster.outputs('accepted').filter(({ data }) => data.slot === slot);
    const isSame = ({ data }: Vote): boolean => valueText(data.command) === valueText(command);
    const votes = inSlot.filter(
      (vote) => isSame(vote) && vote.event <= claim.event && members.includes(vote.node),
    );
    const rival = cluster
      .outputs('chosen')
      .find(({ data }) => data.slot === slot && valueText(data.command) !== valueText(command));
    if (rival === undefined) continue;
    const proposal = inSlot.find(
      ({ data }) => valueText(data.command) === valueText(rival.data.command),
    );
    if (proposal === undefined || proposal.event < claim.event) return undefined;
    // The leader's own vote marks its proposal. If it has voted for the chosen value too, no message was needed.
    if (!asksOthers(cluster, proposal) || votes.length === 0) return undefined;
    if (votes.some(({ node }) => node === proposal.node)) return undefined;
    const found = unsaved(cluster, votes, proposal) ?? onTheWay(cluster, votes, proposal);
    return found && { ...found, at: proposal, rule: 'only a single value is chosen for a slot' };
  }
  return undefined;
};

function asksOthers(cluster: LogCluster, { event, data }: Vote): boolean {
  const copies = cluster.sent((act) => act.event === event && holds(act.message, data));
  return new Set(copies.map(({ to }) => to)).size > 1;
}

/** A voter has crashed with a vote that was never on its disk. */
function unsaved(cluster: LogCluster, votes: readonly Vote[], proposal: Vote): Cause | undefined {
  const writes = cluster.acts.filter((act) => act.kind === 'wrote');
  // A disk may hold commands in a form that the search does not find.
  if (!cluster.outputs('accepted').some(({ data }) => writes.some((w) => holds(w.value, data))))
    return undefined;
  for (const { node, event, data } of votes) {
    const crash = crashBetween(cluster, node, event, proposal.event);
    if (crash === undefined) continue;
    if (writes.some((w) => w.node === node && w.event < crash.event && holds(w.value, data)))
      continue;
    return {
      sentence: `${node} accepted ${valueText(data.command)} at #${event}, and crashed at #${crash.event}. It had not written that command to its disk`,
      advice:
        'Save each vote before you answer, with its slot, ballot and command. The value may be chosen before you learn of it, and the next leader has to find it.',
    };
  }
  return undefined;
}

/** The leader has heard no voter, or the voters have not named their vote, or the leader has passed over it. */
function onTheWay(cluster: LogCluster, votes: readonly Vote[], proposal: Vote): Cause | undefined {
  const { node: leader, event } = proposal;
  const proposed = `${leader} proposed ${valueText(proposal.data.command)} at #${event}`;
  const heard = votes.flatMap((vote) =>
    cluster
      .delivered((act) => act.node === leader && act.from === vote.node)
      .filter((act) => act.sentBy >= vote.event && act.event <= event)
      .map((act) => ({ act, vote })),
  );
  const last = heard.at(-1);
  if (last === undefined) {
    const accepted = valueText(votes[0]?.data.command ?? null);
    const voters = [...new Set(votes.map(({ node }) => node))].join(' and ');
    return {
      sentence: `${voters} accepted ${accepted} for that slot, and ${proposed}. It had heard nothing from ${voters} since`,
      advice: ASK_THE_MEMBERS,
    };
  }
  const value = valueText(last.vote.data.command);
  const named = heard.findLast(({ act, vote }) => holds(act.message, vote.data));
  if (named !== undefined) {
    return {
      sentence: `${named.vote.node} had told ${leader} of ${value} at #${named.act.event}, and ${proposed}`,
      advice:
        'A new leader proposes for each slot the value of the highest ballot that a promise names, also if its own log lacks that slot. It keeps that value while the slot waits for a change before it. New commands go behind these slots.',
    };
  }
  const { vote, act } = last;
  // A no-op has no known form. And a voter that knows the chosen value may say only how far it is.
  const knows = cluster
    .outputs('chosen')
    .some((one) => one.node === vote.node && one.data.slot === vote.data.slot && one.event < event);
  if (vote.data.command === null || knows) return undefined;
  const crash = crashBetween(cluster, vote.node, vote.event, act.sentBy);
  return {
    sentence: `${vote.node} accepted ${value} at #${vote.event}${crash ? `, and crashed at #${crash.event}` : ''}. ${leader} heard from it at #${act.event}, and no message of ${vote.node} had named that command. ${proposed}`,
    advice: `If the message of #${act.event} is a promise, it has to name that vote${crash ? ': load each saved vote in onStart' : ''}. If it is none, ${leader} has proposed too early. ${ASK_THE_MEMBERS}`,
  };
}

function holds(value: unknown, vote: Vote['data']): boolean {
  return partsAround(value, vote).length > 0;
}
